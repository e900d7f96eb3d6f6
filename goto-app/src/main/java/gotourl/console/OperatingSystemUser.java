package gotourl.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;

/** The user that this process runs as. */
public final class OperatingSystemUser {

  /** This path is owned by the process's user, even if that user has no name on this system. */
  private static final Path PROCESS = Path.of("/proc/self");

  private OperatingSystemUser() {}

  public static boolean isOwnerOf(Path file) throws IOException {
    UserPrincipal owner = ownerOf(file);
    return Files.exists(PROCESS)
        ? owner.equals(Files.getOwner(PROCESS))
        : owner.getName().equals(System.getProperty("user.name"));
  }

  /**
   * Returns the owner of a file. Symbolic links are not followed, because any user can create one
   * that points to another user's file.
   */
  public static UserPrincipal ownerOf(Path file) throws IOException {
    return Files.getOwner(file, LinkOption.NOFOLLOW_LINKS);
  }
}
