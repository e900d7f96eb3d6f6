package gotourl.transfer.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.transfer.model.InvalidTextException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/** A text file in the charset of its byte order mark, or else in the given one, or in UTF-8. */
final class EncodedText {

  /** Stands for invalid bytes. It is an unpaired surrogate, which valid text never has. */
  static final char INVALID = '\uDFFF';

  /** Stands for invalid bytes in {@link #utf8}, which cannot have unpaired surrogates. */
  static final char REPLACEMENT = '\uFFFD';

  private final InputStream bytes;
  private final boolean hasMark;
  private final Optional<Charset> stated;
  private long invalidLine;

  EncodedText(InputStream in, Optional<Charset> given) throws IOException {
    BOMInputStream unmarked =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
            .get();
    bytes = unmarked;
    hasMark = unmarked.hasBOM();
    stated = hasMark ? Optional.of(Charset.forName(unmarked.getBOMCharsetName())) : given;
  }

  /** Returns the charset that the file or the user has stated. */
  Optional<Charset> statedCharset() {
    return stated;
  }

  /** Returns the bytes after the byte order mark. */
  InputStream bytes() {
    return bytes;
  }

  /** Returns the text in UTF-8, and notes its first {@link #invalidLine} while it is read. */
  InputStream utf8() throws IOException {
    return encode(new InvalidLineFinder(decode(bytes, charset(), INVALID)));
  }

  /** Returns JSON Lines in UTF-8, where invalid bytes cause a syntax error in their line. */
  InputStream jsonLines() throws IOException {
    return charset().equals(UTF_8) ? bytes : encode(decode(bytes, charset(), '\0'));
  }

  /** Returns the first line with invalid bytes that has been read so far, or 0 if there is none. */
  long invalidLine() {
    return invalidLine;
  }

  InvalidTextException failure() {
    return new InvalidTextException(invalidLine, charset(), hasMark);
  }

  private Charset charset() {
    return stated.orElse(UTF_8);
  }

  static Reader decode(InputStream in, Charset charset, char invalid) {
    return new InputStreamReader(
        in,
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(invalid)));
  }

  private static InputStream encode(Reader text) throws IOException {
    return ReaderInputStream.builder().setReader(text).setCharset(UTF_8).get();
  }

  /** Counts the lines of the blocks that {@link #encode} reads. They end with LF, CR or CRLF. */
  private final class InvalidLineFinder extends FilterReader {
    private long line = 1;
    private char previous;

    InvalidLineFinder(Reader text) {
      super(text);
    }

    @Override
    public int read(char[] chars, int from, int length) throws IOException {
      int count = in.read(chars, from, length);
      if (count <= 0) {
        return count;
      }
      // Searching a string is several times as fast as a loop over the characters.
      String block = new String(chars, from, count);
      for (int at = block.indexOf(INVALID); at >= 0; at = block.indexOf(INVALID, at + 1)) {
        if (!Character.isHighSurrogate(before(block, at))) {
          chars[from + at] = REPLACEMENT;
          invalidLine = invalidLine == 0 ? line + lineEnds(block.substring(0, at)) : invalidLine;
        }
      }
      line += lineEnds(block);
      previous = block.charAt(count - 1);
      return count;
    }

    private int lineEnds(String block) {
      int ends = 0;
      for (int at = block.indexOf('\r'); at >= 0; at = block.indexOf('\r', at + 1)) {
        ends++;
      }
      for (int at = block.indexOf('\n'); at >= 0; at = block.indexOf('\n', at + 1)) {
        ends += before(block, at) == '\r' ? 0 : 1;
      }
      return ends;
    }

    private char before(String block, int at) {
      return at == 0 ? previous : block.charAt(at - 1);
    }
  }
}
