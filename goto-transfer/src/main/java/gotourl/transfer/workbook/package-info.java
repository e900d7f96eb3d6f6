/**
 * Reads the cells of Excel workbooks ({@code .xlsx}) in bounded memory, independently of links and
 * columns. The format is specified in ECMA-376, parts 1 and 2.
 */
@NullMarked
package gotourl.transfer.workbook;

import org.jspecify.annotations.NullMarked;
