<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>derrno</groupId>
  <artifactId>derrno</artifactId>
  <version>0.1.0</version>
  <name>derrno</name>
  <description>Reports whether a failed write to ZooKeeper, Fluss, NATS or Kafka was applied, and retries it safely</description>
  <url>https://example.com/derrno</url>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license>
    <license><name>MIT</name><url>https://opensource.org/license/mit</url></license>
  </licenses>
  <developers>
    <developer><name>The derrno authors</name><url>https://example.com/derrno</url></developer>
  </developers>
  <scm>
    <url>https://example.com/derrno</url>
    <connection>scm:git:https://example.com/derrno.git</connection>
    <developerConnection>scm:git:https://example.com/derrno.git</developerConnection>
  </scm>

  <properties>
    <maven.compiler.release>11</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <!-- Only the ready-made calls use these. An application declares the client that it needs. -->
    <dependency>
      <groupId>io.nats</groupId><artifactId>jnats</artifactId><version>2.26.2</version>
      <optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.9.6</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>5.9.0</version>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.11.4</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.4.0</version>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>.</directory><includes><include>LICENSE</include></includes><targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId><version>3.13.0</version>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <compilerArgs><arg>-Xlint:all,-options,-classfile</arg></compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.2</version></plugin>
      <!-- ZooKeeper's two jars share packages, so it must be on the class path, which only an automatic module reads. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId><version>3.4.2</version>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>derrno</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
      <plugin><artifactId>maven-install-plugin</artifactId><version>3.1.3</version></plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId><version>3.3.1</version>
        <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId><version>3.11.2</version>
        <configuration>
          <doclint>all</doclint><failOnWarnings>true</failOnWarnings><quiet>true</quiet>
          <detectJavaApiLink>false</detectJavaApiLink><legacyMode>true</legacyMode>
        </configuration>
        <executions><execution><goals><goal>jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
