package gotourl.io;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/**
 * Transfers files that root creates in another user's directory to that directory's owner and
 * group. This lets a service keep using its data after the operator has run a command as root.
 */
public final class FileOwner {

  private static final Integer ROOT = 0;
  private static final Integer ONE = 1;

  /** This path is owned by the process's user, even if that user has no name on this system. */
  private static final Path PROCESS = Path.of("/proc/self");

  private FileOwner() {}

  /**
   * Gives a new file or directory the same owner as its parent directory, if root created it and
   * the parent belongs to another user. Does nothing if changing the owner is not permitted.
   */
  public static void inherit(Path created) throws IOException {
    Path directory = created.toAbsolutePath().getParent();
    if (directory == null
        || !created.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      return;
    }
    Map<String, Object> file = attributes(created);
    Map<String, Object> parent = attributes(directory);
    // The directory's owner could have replaced the file with a hard link to another user's file.
    boolean hasSingleLink = Files.isDirectory(created) || ONE.equals(file.get("nlink"));
    if (ROOT.equals(file.get("uid")) && !ROOT.equals(parent.get("uid")) && hasSingleLink) {
      try {
        Files.setAttribute(created, "unix:gid", parent.get("gid"), LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(created, "unix:uid", parent.get("uid"), LinkOption.NOFOLLOW_LINKS);
      } catch (IOException notAllowed) {
        // Some containers do not let root change a file's owner. In that case the file remains
        // owned by root.
      }
    }
  }

  private static Map<String, Object> attributes(Path file) throws IOException {
    return Files.readAttributes(file, "unix:uid,gid,nlink", LinkOption.NOFOLLOW_LINKS);
  }

  /** Explains why access to a file was denied, and names the owner if it is another user. */
  public static String explainDenial(Path directory, AccessDeniedException exception) {
    Path file = directory.resolve(Path.of(exception.getFile()).getFileName());
    Path existing = Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? file : directory;
    try {
      String owner = Files.getOwner(existing, LinkOption.NOFOLLOW_LINKS).getName();
      String user =
          Files.exists(PROCESS)
              ? Files.getOwner(PROCESS).getName()
              : System.getProperty("user.name");
      return owner.equals(user)
          ? "permission denied"
          : existing + " is owned by " + owner + ", but this process runs as " + withId(user);
    } catch (IOException unknown) {
      return "permission denied";
    }
  }

  /** Adds the process's user ID, because a container's host does not know the user's name. */
  private static String withId(String user) throws IOException {
    if (!Files.exists(PROCESS)) {
      return user;
    }
    String id = Integer.toUnsignedString((Integer) Files.getAttribute(PROCESS, "unix:uid"));
    return user.equals(id) ? "user ID " + id : user + " (user ID " + id + ")";
  }
}
