/**
 * Utilities that limit heap usage: memory budgets, size estimates, and off-heap arrays and buffers.
 *
 * <p>An exhausted heap ends the process, so queues and pages are limited in bytes as well as in
 * items. A link can take from 500 bytes to over a megabyte, which the {@code footprint()} methods
 * estimate. Large tables are kept off the heap or in temporary files.
 *
 * <p>This list has the limits of the whole server, each with its calculated worst case for the
 * default heap of 128 MiB. The worst cases do not all fit at the same time. {@code HeapLimitsTest}
 * exercises the limits on a real server.
 *
 * <ul>
 *   <li>Plain connections, 32 MiB: 16,384 with 2 KiB each.
 *   <li>TLS and HTTP/2 state, partial requests and unsent responses, 40 MiB: one shared budget,
 *       with 16 MiB of it for large holders. It grows with the heap.
 *   <li>API requests, 16 MiB: 1,024 requests, with 8 MiB of requests (then 503) and 8 MiB of parsed
 *       bodies (then they wait). The sizes grow with the heap.
 *   <li>Bulk requests, 30 MiB, or 15 MiB without long lists of values: 10 requests, each with 1 MiB
 *       of pending rows, one parsed row, and the stacks of 256 virtual threads.
 *   <li>ZIP files of QR codes, 42 MiB, or 77 MiB with the longest codes and titles: 10 bulk
 *       requests, each with its links and 1 MiB of output, four decoded logos of 4 MiB, and two
 *       images being drawn. Further output is in temporary files. The images being drawn grow with
 *       the heap.
 *   <li>List pages, 20 MiB with their JSON: 32 of 128 KiB, and two of 2 MiB. This grows with the
 *       heap.
 *   <li>Histories, 27 MiB with their JSON: one of 9 MiB. This grows with the heap.
 *   <li>The save queue, 20 MiB: 16 MiB, mostly rows counted above. A batch ends after reading 4 MiB
 *       of links.
 *   <li>An import, 20 MiB: rows of 256 Ki characters, 512 KiB read ahead, 4 MiB being saved, and 4
 *       MiB of clicks.
 *   <li>A dry run, as much as its import and 1 MiB: the links that it writes are in a temporary
 *       file, whose indexes take 20 to 64 bytes per link off the heap.
 *   <li>An undo, 25 MiB: 32,768 links, 9 MiB of earlier versions, and 4 MiB being saved.
 *   <li>A replacement, 12 MiB: one page, and 4 MiB being saved.
 *   <li>An export, 14 MiB: one page, and a Parquet row group of 2 Mi characters.
 *   <li>Users, 32 MiB: 100,000 users, with 24 MiB of packed records.
 *   <li>Sign-in links and visit tokens, 4 MiB: 10,000 of each.
 *   <li>Password hashes, 20 MiB: one at a time per 128 MiB of heap.
 *   <li>The seen codes, visit counts and case collisions of imports and exports, 2 MiB: they are
 *       off the heap, with 32 MiB, 32 MiB, and 8 to 24 bytes per link.
 *   <li>The look-ahead for dates, the directory of a zip file and long nginx values, 2 MiB: they
 *       use temporary files beyond 256 KiB.
 *   <li>The GeoIP database, under 1 MiB, or 32 MiB during a reload without a copy: up to 512 MiB
 *       are mapped from a private copy.
 *   <li>The blocklist and the allowlist, 12 MiB each, or 32 MiB during a reload: a million hashes
 *       each.
 *   <li>Webhooks, 30 MiB: 16 MiB of changes in progress (mostly links counted above), clicks on
 *       65,536 links, and 1,000 positions per webhook.
 *   <li>Shlink lists, 30 MiB: 16 MiB of pages, 8 MiB for sorting, and 32 remembered lists. Larger
 *       sorts use temporary files.
 *   <li>A replica, 24 MiB and its lists of objects: two uploads of 2 MiB, with the copies for
 *       encrypting and sending them. A restore takes 48 MiB for eight objects, before the store is
 *       opened.
 *   <li>{@code robots.txt}, 8 MiB: 16 files of 500 KiB.
 * </ul>
 */
@NullMarked
package gotourl.memory;

import org.jspecify.annotations.NullMarked;
