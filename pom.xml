<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.gotourl</groupId>
  <artifactId>goto</artifactId>
  <version>0.10.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <description>A self-hosted link shortener.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- A module may use only modules above it. Its README says which. -->
  <modules>
    <module>goto-common</module>
    <module>goto-core</module>
    <module>goto-storage</module>
    <module>goto-outbound</module>
    <module>goto-replica</module>
    <module>goto-transfer</module>
    <module>goto-cluster</module>
    <module>goto-api</module>
    <module>goto-compat</module>
    <module>goto-http</module>
    <module>goto-app</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed timestamp makes the jar reproducible. -->
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <netty.version>4.2.22.Final</netty.version>
    <icu4j.version>79.1</icu4j.version>
    <jackson.version>3.3.1</jackson.version>
    <commons-io.version>2.22.0</commons-io.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <tomlj.version>2.2.0</tomlj.version>
    <swagger-ui.version>5.36.0</swagger-ui.version>
    <lit-html.version>3.3.2</lit-html.version>
    <record-builder.version>53</record-builder.version>
    <uplot.version>1.6.30</uplot.version>
    <prometheus.version>1.10.0</prometheus.version>
    <maxmind.version>4.2.0</maxmind.version>
    <qrcodegen.version>1.8.0</qrcodegen.version>
    <acme4j.version>4.0.0</acme4j.version>
    <slf4j.version>2.0.20</slf4j.version>
    <cassandra-driver.version>4.19.3</cassandra-driver.version>
    <caffeine.version>3.3.1</caffeine.version>
    <httpclient.version>5.7</httpclient.version>
    <jsoup.version>1.24.1</jsoup.version>
    <nimbus-oidc.version>11.39.1</nimbus-oidc.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <webauthn4j.version>0.32.0.RELEASE</webauthn4j.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <mcp.version>2.2.1</mcp.version>
    <reactor.version>3.9.1</reactor.version>
    <jagged.version>1.0.0</jagged.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.1</archunit.version>
    <zxing.version>3.6.0</zxing.version>

    <root.directory>${maven.multiModuleProjectDirectory}</root.directory>
    <!-- All modules build into this directory. The launch script and the linter use directories of their own. -->
    <output.directory>${root.directory}/target</output.directory>

    <!-- The tags of tests that a plain build skips: "long" (not run on every push), "package" (builds the package),
         "root" (mounts a file system), and tests that need another program, which .ci/run installs. -->
    <tests.excluded>long,package,root,go,office,strace,nginx,proxies,h2,acme,debian,monitoring,s3</tests.excluded>
    <!-- Tests that take more than a few seconds. The profile "slow" adds them. -->
    <tests.slow>slow</tests.slow>
    <!-- Tests that need Cassandra. The profile "cluster" runs them. -->
    <tests.cluster>cluster</tests.cluster>
    <!-- Without the long loops, the optimizing JIT costs more time than it saves. -->
    <tests.jit>-XX:TieredStopAtLevel=1</tests.jit>
    <!-- The profile "quick-test-compiler" changes this. -->
    <tests.compiler>javac</tests.compiler>
    <!-- Tests use non-ASCII file names and compare operating system messages. -->
    <tests.locale>C.UTF-8</tests.locale>
    <tests.long>false</tests.long>
    <tests.factor>1</tests.factor>
    <!-- With three JVMs, two cores stay busy while a test waits for a disk or a socket. -->
    <tests.forks>3</tests.forks>
    <!-- AssertJ's ByteBuddy and the Cassandra driver use sun.misc.Unsafe. As in the product, Netty does not. -->
    <tests.access>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dio.netty.noUnsafe=true</tests.access>
    <!-- Netty's leak detection level. "paranoid" costs a third of the HTTP tests' run time. -->
    <tests.leaks>simple</tests.leaks>
    <!-- A JUnit tag expression that selects tests. -->
    <tests.included>any() | none()</tests.included>
    <!-- The test classes to run, as patterns that are separated by commas. -->
    <tests.classes>**/*Test.java</tests.classes>
    <!-- The limit for a test or fixture method without its own @Timeout. It only ends tests that hang. -->
    <tests.timeout>10m</tests.timeout>
    <!-- Further options for the JVMs of the tests. -->
    <tests.options/>
    <!-- The JVM option for the JaCoCo agent, which the profile "coverage" sets. -->
    <tests.agent/>
    <!-- Tags of tests that this platform cannot run. The profile "h2spec" clears this on Linux x86-64. -->
    <tests.unfit>h2spec</tests.unfit>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Several libraries ask for different versions. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- Newer patch releases than acme4j and the OpenID Connect SDK ask for. -->
      <dependency>
        <groupId>org.bitbucket.b_c</groupId>
        <artifactId>jose4j</artifactId>
        <version>0.9.7</version>
      </dependency>
      <dependency>
        <groupId>net.minidev</groupId>
        <artifactId>json-smart</artifactId>
        <version>2.6.1</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>${assertj.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <directory>${output.directory}/modules/${project.artifactId}</directory>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <!-- Only target/goto.jar is shipped. -->
            <archive>
              <compress>false</compress>
            </archive>
          </configuration>
          <executions>
            <execution>
              <!-- Shares test helpers and contract tests. Maven looks for these jars even when it skips the tests. -->
              <goals>
                <goal>test-jar</goal>
              </goals>
              <configuration>
                <skip>false</skip>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Goto requires Maven 3.10 or later, but this is ${maven.version}. Run ./mvnw, which downloads it.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>default-clean</id>
            <inherited>false</inherited>
            <configuration>
              <filesets>
                <fileset>
                  <directory>${output.directory}</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <!-- Omits local variable names, which would take up a tenth of the class files. -->
          <debuglevel>source,lines</debuglevel>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerId>${tests.compiler}</compilerId>
              <proc>none</proc>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- ./mvnw spotless:apply formats the sources. It runs inside Maven's own JVM, which must be 21 or later. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>peers/store/java/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>2.0.0</version>
              <style>GOOGLE</style>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>@{tests.agent} -Xmx1g -XX:+UseSerialGC ${tests.jit} ${tests.access} -Dio.netty.leakDetection.level=${tests.leaks} ${tests.options}</argLine>
          <environmentVariables>
            <LC_ALL>${tests.locale}</LC_ALL>
            <LANGUAGE>en</LANGUAGE>
            <TZ>UTC</TZ>
          </environmentVariables>
          <excludedGroups>${tests.excluded},${tests.slow},${tests.cluster},process</excludedGroups>
          <!-- A test that -Dtest selects is in only one module. -->
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <forkCount>${tests.forks}</forkCount>
          <groups>${tests.included}</groups>
          <includes>
            <include>${tests.classes}</include>
          </includes>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <reportsDirectory>${output.directory}/surefire-reports</reportsDirectory>
          <trimStackTrace>false</trimStackTrace>
          <workingDirectory>${root.directory}</workingDirectory>
          <systemPropertyVariables>
            <gotourl.long>${tests.long}</gotourl.long>
            <gotourl.factor>${tests.factor}</gotourl.factor>
            <!-- Otherwise each response of a mock server can wait 40 ms for a delayed ACK. -->
            <sun.net.httpserver.nodelay>true</sun.net.httpserver.nodelay>
            <junit.jupiter.execution.timeout.default>${tests.timeout}</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Finds an installed JDK 25 if Maven runs on another one. ./mvnw does not need this. -->
      <id>other-jdk</id>
      <activation>
        <jdk>!25</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-toolchains-plugin</artifactId>
            <version>3.3.0</version>
            <executions>
              <execution>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,26)</version>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The Eclipse compiler builds the tests in half the time, because javac is slow to choose among the overloads
           of assertThat. It runs inside Maven's JVM. The linter and the main source always use javac. -->
      <id>quick-test-compiler</id>
      <activation>
        <jdk>[25,26)</jdk>
      </activation>
      <properties>
        <plexus-compiler.version>2.17.1</plexus-compiler.version>
        <tests.compiler>eclipse</tests.compiler>
        <maven.compiler.showWarnings>false</maven.compiler.showWarnings>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <dependencies>
              <!-- The Eclipse adapter needs the API of its own version. -->
              <dependency>
                <groupId>org.codehaus.plexus</groupId>
                <artifactId>plexus-compiler-api</artifactId>
                <version>${plexus-compiler.version}</version>
              </dependency>
              <dependency>
                <groupId>org.codehaus.plexus</groupId>
                <artifactId>plexus-compiler-eclipse</artifactId>
                <version>${plexus-compiler.version}</version>
              </dependency>
              <dependency>
                <groupId>org.eclipse.jdt</groupId>
                <artifactId>ecj</artifactId>
                <version>3.47.0</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Writes the class paths for .ci/lint. -->
      <id>linter</id>
      <modules>
        <module>.ci/linter</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>linter</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>build-classpath</goal>
                </goals>
                <configuration>
                  <excludeGroupIds>${project.groupId}</excludeGroupIds>
                  <outputFile>${output.directory}/${project.artifactId}.classpath</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw test -Dtest=NAME : compiles only the source files that have changed, not the ones that use them. -->
      <id>one-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <!-- Despite its name, "true" compiles everything after any change. -->
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- Without the compiler's list of source files, the next regular build compiles everything. -->
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>one-test</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}/maven-status</directory>
                      <includes>
                        <include>**/inputFiles.lst</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw test -Dprebuilt : runs tests without writing any class, so that several runs can share one build. -->
      <id>prebuilt</id>
      <activation>
        <property>
          <name>prebuilt</name>
        </property>
      </activation>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <maven.resources.skip>true</maven.resources.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- See goto-app/pom.xml. -->
      <id>package</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <id>bench</id>
      <modules>
        <module>bench</module>
      </modules>
    </profile>
    <profile>
      <id>fuzz</id>
      <modules>
        <module>fuzz</module>
      </modules>
    </profile>
    <profile>
      <!-- ./mvnw verify -Pslow : also runs the long fault loops and the tests that reach limits. -->
      <id>slow</id>
      <properties>
        <tests.slow>none</tests.slow>
        <tests.jit/>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw verify -Plong : also runs the longest tests and those that need other programs. -->
      <id>long</id>
      <properties>
        <tests.excluded>none</tests.excluded>
        <tests.slow>none</tests.slow>
        <tests.jit/>
        <tests.long>true</tests.long>
        <tests.timeout>4h</tests.timeout>
      </properties>
    </profile>
    <profile>
      <!-- ./mvnw verify -Pcoverage && ./mvnw jacoco:report -Pcoverage : writes a coverage report for each module to
           target/modules/*/site/jacoco. Child processes are not measured. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <destFile>${output.directory}/jacoco.exec</destFile>
              <dataFile>${output.directory}/jacoco.exec</dataFile>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>tests.agent</propertyName>
                  <includes>
                    <include>gotourl.*</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- ./mvnw verify -Pcluster : runs only the tests that need Cassandra, one at a time. Unless GOTO_TEST_CLUSTER
           names running nodes, three are started first (one with NODES=1), and stop when Maven exits. -->
      <id>cluster</id>
      <properties>
        <tests.cluster>none</tests.cluster>
        <tests.included>cluster</tests.included>
        <tests.forks>1</tests.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <phase>initialize</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>bash</executable>
                  <arguments>
                    <argument>-c</argument>
                    <argument>[ -n "$GOTO_TEST_CLUSTER" ] || exec env COMMITLOG=fast goto-cluster/src/test/cassandra/cluster start target/cluster "$PPID"</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
