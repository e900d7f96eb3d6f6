package gotourl.config;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.http.handler.ApiOptions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ApiSettingsTest {

  private static Configuration valid(Map<Setting, String> flags) {
    return ((Configuration.Valid) Configuration.load(flags, Map.of())).configuration();
  }

  @Test
  void onlyTheNativeApiIsOnByDefault() {
    assertThat(valid(Map.of()).http().apis()).isEqualTo(new ApiOptions(false, false, Set.of()));
  }

  @Test
  void eachCompatibilityApiTurnsOnTheReuseIndex() {
    for (Setting api : List.of(Setting.SHLINK_API, Setting.YOURLS_API)) {
      assertThat(valid(Map.of(api, "on")).store())
          .isEqualTo(valid(Map.of(Setting.REUSE_INDEX, "true")).store());
    }
  }

  @Test
  void originsAreWrittenAsBrowsersSendThem() {
    String origins =
        "https://App.Example:443/, http://localhost:5173,http://[::1]:80,chrome-extension://abc,*";
    assertThat(valid(Map.of(Setting.CORS, origins)).http().apis().corsOrigins())
        .containsExactlyInAnyOrder(
            "https://app.example",
            "http://localhost:5173",
            "http://[::1]",
            "chrome-extension://abc",
            "*");
  }

  @Test
  void anythingElseIsAnError() {
    for (String origin :
        List.of(
            "app.example",
            "https://app.example/path",
            "https://*.example",
            "null",
            "https://a.example:99999",
            "https://me@a.example")) {
      assertThat(
              ((Configuration.Invalid) Configuration.load(Map.of(Setting.CORS, origin), Map.of()))
                  .errors())
          .singleElement()
          .asString()
          .contains("-cors", "an origin without a path");
    }
  }
}
