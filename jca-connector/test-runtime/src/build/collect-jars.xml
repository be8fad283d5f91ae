<?xml version="1.0" encoding="UTF-8"?>
<!-- Writes this module's class path to target/jars: the libraries unchanged, all of Milena's modules as milena.jar, and their names to index.txt. -->
<project default="collect">
  <target name="collect">
    <property name="jars" location="${project.build.directory}/jars"/>
    <delete dir="${jars}"/>
    <copy todir="${jars}" flatten="true">
      <restrict><path refid="maven.runtime.classpath"/><type type="file"/></restrict>
    </copy>

    <pathconvert property="directories" pathsep=",">
      <restrict><path refid="maven.runtime.classpath"/><type type="dir"/></restrict>
    </pathconvert>
    <!-- Uncompressed classes load faster. -->
    <zip destfile="${jars}/milena.jar" compress="false" duplicate="preserve" filesonly="true" modificationtime="2026-11-01T00:00:00">
      <multirootfileset basedirs="${directories}" type="file"/>
      <zipgroupfileset dir="${jars}" includes="milena-*.jar"/>
    </zip>
    <delete><fileset dir="${jars}" includes="milena-*.jar"/></delete>

    <pathconvert property="names" pathsep="&#10;">
      <sort><fileset dir="${jars}"/></sort>
      <flattenmapper/>
    </pathconvert>
    <echo file="${jars}/index.txt" message="${names}"/>
  </target>
</project>
