package gotourl.support;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/**
 * Reports the JVM's use of direct memory. By default it is limited to the size of the heap, so
 * nothing that grows with the number of links may use it.
 */
public final class DirectMemory {

  private DirectMemory() {}

  public static long usedBytes() {
    return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> pool.getName().equals("direct"))
        .findAny()
        .orElseThrow()
        .getMemoryUsed();
  }
}
