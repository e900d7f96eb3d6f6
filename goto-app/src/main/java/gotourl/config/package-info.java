/**
 * Configuration: parses flags, environment variables and the settings file into an {@code Options}
 * record for each component, and reports all errors at once.
 *
 * <p>Entry point: {@link gotourl.config.Configuration}. {@link gotourl.config.Setting} is the table
 * of all settings. Flags override the environment, which overrides the file, which overrides the
 * defaults.
 *
 * <p>This package only reads the settings file and single-value files, and resolves listen
 * addresses. Error messages quote user input unescaped, so the caller must escape them before
 * printing.
 */
@NullMarked
package gotourl.config;

import org.jspecify.annotations.NullMarked;
