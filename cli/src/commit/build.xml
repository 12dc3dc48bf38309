<?xml version="1.0" encoding="UTF-8"?>
<!-- Writes the jar that Version.commit() reads. It belongs to no module: in one, every commit would
     make Maven recompile all modules that depend on it. -->
<project default="jar" xmlns:if="ant:if">
  <target name="jar">
    <!-- A repository that merely contains these sources does not count. -->
    <available property="is-clone" file="${root}/.git"/>
    <exec if:set="is-clone" executable="git" dir="${root}" failifexecutionfails="false"
          outputproperty="head" errorproperty="head-error" resultproperty="head-result">
      <arg line="--git-dir=.git rev-parse --verify HEAD"/>
    </exec>
    <exec if:set="is-clone" executable="git" dir="${root}" failifexecutionfails="false"
          outputproperty="changes" errorproperty="changes-error" resultproperty="changes-result">
      <arg line="--git-dir=.git --no-optional-locks status --porcelain --untracked-files=normal"/>
    </exec>
    <!-- git archive replaces the text of this file with the commit. -->
    <loadfile property="archived" srcFile="${root}/cli/src/commit/archived.txt">
      <filterchain><striplinebreaks/></filterchain>
    </loadfile>

    <!-- The first value of a property stays. -->
    <condition property="suffix" value="" else="-modified">
      <equals arg1="${changes}" arg2=""/>
    </condition>
    <condition property="commit" value="${head}${suffix}">
      <equals arg1="${head-result} ${changes-result}" arg2="0 0"/>
    </condition>
    <condition property="commit" value="${archived}-archive" else="unknown">
      <matches string="${archived}" pattern="^[0-9a-f]+$"/>
    </condition>

    <echo file="${work}/dev/partita/base/commit.txt" message="${commit}"/>
    <delete file="${jar}"/>
    <zip destfile="${jar}" basedir="${work}" modificationtime="${time}"/>
  </target>
</project>
