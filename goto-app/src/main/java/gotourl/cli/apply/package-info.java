/**
 * Syncs the links that have a tag with a file, using only the API. {@code LinkListFile} reads the
 * file, {@code TaggedLinks} reads the server, and {@code ApplyPlanner} matches them. {@code
 * PlanRequests} lets the server merge each pair, first for a {@code FilePlan} and then to save it.
 * Each link remembers what the file has said, so a run after an interruption plans what is left.
 */
@NullMarked
package gotourl.cli.apply;

import org.jspecify.annotations.NullMarked;
