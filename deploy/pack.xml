<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs the distribution and its add-on from the modules' target directories. Maven's profile dist runs these targets. -->
<project name="pack">
  <dirname property="deploy" file="${ant.file.pack}"/>
  <property name="root" location="${deploy}/.."/>
  <property name="top" value="milena-${project.version}"/>
  <property name="stage" location="${project.build.directory}/stage"/>

  <!-- Stages an archive with its licences and SBOM. A missing file fails the build. -->
  <macrodef name="ship">
    <attribute name="module"/>
    <attribute name="archive"/>
    <attribute name="to" default="archives"/>
    <sequential>
      <copy file="${root}/@{module}/target/@{archive}" todir="${stage}/@{to}"/>
      <copy todir="${stage}/licenses/@{archive}"><fileset dir="${root}/@{module}/target/legal"/></copy>
    </sequential>
  </macrodef>

  <!-- Packs the staged files and any others. The modes are explicit, so they do not depend on the umask of the build. -->
  <macrodef name="pack">
    <attribute name="name"/>
    <element name="others" implicit="true" optional="true"/>
    <sequential>
      <delete><fileset dir="${project.build.directory}" includes="*.tar.gz"/></delete>
      <tar destfile="${project.build.directory}/@{name}-${project.version}.tar.gz" compression="gzip" longfile="gnu">
        <tarfileset dir="${stage}" prefix="${top}" excludes="bin/*"/>
        <tarfileset dir="${stage}" prefix="${top}" includes="bin/*" filemode="755"/>
        <others/>
      </tar>
      <delete dir="${stage}"/>
    </sequential>
  </macrodef>

  <target name="distribution">
    <delete dir="${stage}"/>
    <copy todir="${stage}">
      <fileset dir="${deploy}/distribution/src/main/dist"/>
      <fileset dir="${root}" includes="LICENSE,NOTICE"/>
    </copy>
    <ship module="ear" archive="milena.ear"/>
    <ship module="jca-connector/rar" archive="milena-connector.rar"/>
    <ship module="ejb-broker/tools" archive="milena-transactions.jar" to="lib"/>
    <ship module="deploy/setup" archive="milena-secure.jar" to="lib"/>
    <copy file="${root}/jca-connector/api/target/milena-connector-api-${project.version}.jar" todir="${stage}/archives"/>
    <copy file="${root}/jca-connector/spi/target/milena-connector-spi-${project.version}.jar" todir="${stage}/archives"/>
    <copy file="${root}/jca-connector/cdi/target/milena-cdi-${project.version}.jar" todir="${stage}/archives"/>

    <loadproperties prefix="ear"><zipentry zipfile="${stage}/archives/milena.ear" name="META-INF/MANIFEST.MF"/></loadproperties>
    <echo file="${stage}/VERSION" message="Milena ${project.version} (commit ${ear.Implementation-Build}) on WildFly ${version.wildfly}&#10;"/>

    <pack name="milena">
      <tarfileset dir="${project.build.directory}/wildfly" prefix="${top}/wildfly" excludes="bin/*.sh"/>
      <tarfileset dir="${project.build.directory}/wildfly" prefix="${top}/wildfly" includes="bin/*.sh" filemode="755"/>
    </pack>
  </target>

  <target name="services">
    <delete dir="${stage}"/>
    <ship module="ecosystem/connect" archive="milena-connect.war"/>
    <ship module="ecosystem/sql" archive="milena-sql.war"/>
    <copy file="${root}/ecosystem/connect/install-plugin" todir="${stage}/bin"/>
    <pack name="milena-services"/>
  </target>
</project>
