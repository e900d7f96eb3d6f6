package gotourl.store.cassandra.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaPlacementTest {

  @ParameterizedTest
  @CsvSource({"3,0,true", "3,2,true", "3/1,2,true", "3,3,false", "2,3,false", "0,3,false"})
  void onlyADatacenterWithAMajorityIsTheHomeDatacenter(String here, String there, boolean isHome) {
    Map<String, String> replication =
        Map.of(
            "class", "org.apache.cassandra.locator.NetworkTopologyStrategy", "a", here, "b", there);

    assertThat(ReplicaPlacement.of("a", replication).isHome()).isEqualTo(isHome);
  }

  @Test
  void withSimpleStrategyEveryDatacenterIsAHomeDatacenter() {
    Map<String, String> replication = Map.of("class", "SimpleStrategy", "replication_factor", "3");

    assertThat(ReplicaPlacement.of("a", replication).isHome()).isTrue();
  }
}
