package gotourl.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.WRITE;

import gotourl.journal.Disk;
import gotourl.journal.DiskFiles;
import gotourl.journal.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file of at most one block that can be replaced atomically and durably on a full disk. It then
 * trades places with a spare file. No block is freed, because another program could take it.
 */
record ReservedFile(Path directory, String name) {

  void write(String text) throws IOException {
    Disk disk = FileDisk.openExisting(directory);
    String spare = name + ".spare";
    String old = name + ".old";
    if (exists(old)) { // A swap was interrupted.
      disk.sync();
      if (exists(spare)) {
        disk.delete(old);
      } else {
        disk.rename(old, spare);
      }
    }
    try {
      if (!exists(spare)) {
        DiskFiles.write(disk, spare, text);
      }
      DiskFiles.write(disk, name, text);
    } catch (IOException full) {
      if (!exists(spare) || !exists(name) || !disk.link(disk, name, old)) {
        throw full;
      }
      overwrite(directory.resolve(spare), text);
      disk.rename(spare, name);
      disk.sync();
      disk.rename(old, spare);
    }
  }

  private boolean exists(String file) {
    return Files.exists(directory.resolve(file));
  }

  private static void overwrite(Path file, String text) throws IOException {
    ByteBuffer bytes = UTF_8.encode(text);
    try (FileChannel channel = FileChannel.open(file, WRITE, NOFOLLOW_LINKS)) {
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.truncate(bytes.limit()).force(true);
    }
  }
}
