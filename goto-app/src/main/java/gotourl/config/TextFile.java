package gotourl.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

final class TextFile {

  private TextFile() {}

  /** Reads a file. The size limit prevents a wrong path from loading a huge file. */
  static String read(Path file, int maxBytes) throws InvalidSettingException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes) {
        throw new InvalidSettingException("is larger than " + maxBytes + " bytes");
      }
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (NoSuchFileException e) {
      throw new InvalidSettingException("does not exist");
    } catch (AccessDeniedException e) {
      throw new InvalidSettingException("cannot be read: permission denied");
    } catch (CharacterCodingException e) {
      throw new InvalidSettingException("is not UTF-8 text");
    } catch (IOException e) {
      throw new InvalidSettingException("cannot be read: " + e.getMessage());
    }
  }

  /** The maximum size of a single-value file, which is enough for any path. */
  private static final int MAX_BYTES = 8 * 1024;

  /** Reads the single line of a file, without its line break. */
  static String read(String file) throws InvalidSettingException {
    String value = TextFile.read(SettingParsers.path(file), MAX_BYTES).replaceFirst("\\R\\z", "");
    if (value.isEmpty()) {
      throw new InvalidSettingException("is empty");
    }
    if (value.lines().skip(1).findAny().isPresent()) {
      throw new InvalidSettingException("contains more than one line");
    }
    return value;
  }
}
