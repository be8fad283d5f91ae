<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- For source files added since release 0.1: CheckstyleTest. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <module name="LineLength">
    <property name="max" value="150"/>
    <property name="ignorePattern" value="^import |https?://"/>
  </module>
  <module name="FileTabCharacter"/>
  <module name="TreeWalker">
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="MissingJavadocType"/>
    <module name="EmptyCatchBlock"/>
  </module>
</module>
