/**
 * Runs the packaged server for three simulated years. {@link ThreeYearsTest} has the schedule.
 *
 * <ul>
 *   <li>{@link SimulatedServer} starts the server with the launch script, and sets its clock.
 *   <li>{@link Workload} uses the server over HTTP, and notes what it did in the {@link Ledger}.
 *   <li>{@link LedgerChecks} compares the server and the {@link Receiver} with the ledger.
 *   <li>{@link RetentionChecks} searches the files for {@link Markers}.
 *   <li>{@link ResourceSeries} checks that the use of resources levels off.
 * </ul>
 *
 * <p>{@link TimeAgent}, {@link TimeTransformer}, {@link SimulatedTime} and {@link ProcessUsage} run
 * inside the server. Its clock stands still between steps, and a step can take hours. A background
 * loop therefore runs about ten times a day, and must measure time instead of counting its rounds.
 */
@NullMarked
package gotourl.aging;

import org.jspecify.annotations.NullMarked;
