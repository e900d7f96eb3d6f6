/**
 * Syncs the links that have a tag with a file, using only the API. {@code LinkListFile} reads the
 * file, {@code TaggedLinks} reads the server, and {@code ApplyPlanner} compares them. {@code
 * PlanRequests} validates the resulting {@code ApplyPlan} with dry runs, and then sends it. Nothing
 * is remembered between runs, so a run after an interruption plans what is left.
 */
@NullMarked
package gotourl.cli.apply;

import org.jspecify.annotations.NullMarked;
