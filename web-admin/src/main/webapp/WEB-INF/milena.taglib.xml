<?xml version="1.0" encoding="UTF-8"?>
<facelet-taglib xmlns="https://jakarta.ee/xml/ns/jakartaee" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                xsi:schemaLocation="https://jakarta.ee/xml/ns/jakartaee https://jakarta.ee/xml/ns/jakartaee/web-facelettaglibrary_4_0.xsd" version="4.0">
  <namespace>urn:milena</namespace>
  <short-name>m</short-name>
  <tag><description>A decorative icon: name (an id in icons.svg).</description><tag-name>icon</tag-name><source>tags/icon.xhtml</source></tag>
  <tag>
    <description>A status label around its body: kind (good, warn, bad, info or neutral).</description>
    <tag-name>badge</tag-name><source>tags/badge.xhtml</source>
  </tag>
  <tag>
    <description>A figure in a "cards" row: label, value or a body; optionally hint, href (links the value) and kind (warn or bad).</description>
    <tag-name>stat</tag-name><source>tags/stat.xhtml</source>
  </tag>
  <tag><description>Shows its body in place of an empty list.</description><tag-name>empty</tag-name><source>tags/empty.xhtml</source></tag>
  <tag>
    <description>The header of a sortable column: by, label, sort (the current order), number (sorts descending first, and
      is right-aligned unless left is true), minor (hidden on a phone), help (a tooltip).</description>
    <tag-name>sort</tag-name><source>tags/sort.xhtml</source>
  </tag>
  <tag>
    <description>The bar below a list with checkboxes, which stays in view. Its body has the buttons: field (the name of the checkboxes), pinned
      (also shown while nothing is selected). A checkbox with the id select-all selects the page.</description>
    <tag-name>selection</tag-name><source>tags/selection.xhtml</source>
  </tag>
  <tag>
    <description>Offers the Kafka name of a topic or group that pages show by its JMS name: of.</description>
    <tag-name>kafka-name</tag-name><source>tags/kafka-name.xhtml</source>
  </tag>
  <tag>
    <description>The link that shows or hides the empty dead-letter topics of a list: count.</description>
    <tag-name>empty-topics</tag-name><source>tags/empty-topics.xhtml</source>
  </tag>
  <tag><description>Pages of a list: page (from 1), size, total.</description><tag-name>pager</tag-name><source>tags/pager.xhtml</source></tag>
  <tag>
    <description>Where one can go from a topic: topic (its name), shown (topic, settings or cleanup).</description>
    <tag-name>topic-tabs</tag-name><source>tags/topic-tabs.xhtml</source>
  </tag>
  <tag><description>A search field that goes into the address: name, value, label.</description><tag-name>search</tag-name><source>tags/search.xhtml</source></tag>
  <tag>
    <description>The link that shows or hides Milena's own entries of a list: of (topics, groups or transactions), count.</description>
    <tag-name>internal</tag-name><source>tags/internal.xhtml</source>
  </tag>
  <tag><description>A badge for a name that is Milena's own: of (a NameOwner).</description><tag-name>owner</tag-name><source>tags/owner.xhtml</source></tag>
  <tag><description>The state of a group, in a word: state, as Kafka names it.</description><tag-name>group-state</tag-name><source>tags/group-state.xhtml</source></tag>
  <tag><description>The pages about one group: group, shown, share.</description><tag-name>group-tabs</tag-name><source>tags/group-tabs.xhtml</source></tag>
  <tag><description>The fields for the target of an offset reset: label, strategies, target (a Target).</description><tag-name>offset-target</tag-name><source>tags/offset-target.xhtml</source></tag>
  <tag>
    <description>A key or value in full: name (of its element), label, part (OpenMessage.Part), none (what to say when there is none).</description>
    <tag-name>content</tag-name><source>tags/content.xhtml</source>
  </tag>
  <tag><description>Fields of the REST interface: fields, label.</description><tag-name>fields</tag-name><source>tags/fields.xhtml</source></tag>
  <tag>
    <description>A time series chart: label, chart (a LineChart). Its body follows the label.</description>
    <tag-name>line</tag-name><source>tags/line.xhtml</source>
  </tag>
  <tag>
    <description>A small chart without axes: values (a long[] or double[]), label (for screen readers).</description>
    <tag-name>sparkline</tag-name><source>tags/sparkline.xhtml</source>
  </tag>
  <tag><description>The pages about brokers: shown.</description><tag-name>broker-tabs</tag-name><source>tags/broker-tabs.xhtml</source></tag>
  <tag><description>The pages about security: shown (the name of the page).</description><tag-name>security-tabs</tag-name><source>tags/security-tabs.xhtml</source></tag>
  <tag><description>ACLs with their warnings: acls, deletable.</description><tag-name>acl-table</tag-name><source>tags/acl-table.xhtml</source></tag>
  <tag>
    <description>A field of a security form: name (of the parameter and its label), and either options or an example.</description>
    <tag-name>acl-field</tag-name><source>tags/acl-field.xhtml</source>
  </tag>
  <tag><description>The rule that decided an access: verdict.</description><tag-name>verdict</tag-name><source>tags/verdict.xhtml</source></tag>
  <tag><description>Warnings about the brokers that a page lacks: brokers (MissingBroker).</description><tag-name>missing</tag-name><source>tags/missing.xhtml</source></tag>
  <tag><description>The certificates of all brokers, if there are any.</description><tag-name>certificates</tag-name><source>tags/certificates.xhtml</source></tag>
  <tag><description>Log directories and their usage: disks.</description><tag-name>disks</tag-name><source>tags/disks.xhtml</source></tag>
  <tag>
    <description>A usage bar: used, of (no bar unless above 0), label, words. It turns red above 90 %, unless progress is true.</description>
    <tag-name>usage</tag-name><source>tags/usage.xhtml</source>
  </tag>
  <tag><description>Reassignments: moves, underway (true once they have started).</description><tag-name>moves</tag-name><source>tags/moves.xhtml</source></tag>
  <tag><description>Which topics and groups a user may use: user.</description><tag-name>limits</tag-name><source>tags/limits.xhtml</source></tag>
  <tag>
    <description>Fields of userForm for role and limits: form (its id), company (the role is not set here).</description>
    <tag-name>user-rights</tag-name><source>tags/user-rights.xhtml</source>
  </tag>
  <tag>
    <description>A user's tokens, to make and revoke: owner (the name). The page's metadata calls tokenForm.revoke.</description>
    <tag-name>tokens</tag-name><source>tags/tokens.xhtml</source>
  </tag>
  <function>
    <function-name>sparkline</function-name><function-class>org.milena.web.page.SvgPath</function-class>
    <function-signature>java.lang.String sparkline(java.lang.Object)</function-signature>
  </function>
  <function>
    <function-name>bytes</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String bytes(long)</function-signature>
  </function>
  <function>
    <function-name>count</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String count(long)</function-signature>
  </function>
  <function>
    <function-name>countOrBound</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String countOrBound(long, boolean)</function-signature>
  </function>
  <function>
    <function-name>rate</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String rate(double)</function-signature>
  </function>
  <function>
    <function-name>millis</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String millis(double)</function-signature>
  </function>
  <function>
    <function-name>duration</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String duration(long)</function-signature>
  </function>
  <function>
    <function-name>age</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String age(java.time.Instant)</function-signature>
  </function>
  <function>
    <function-name>time</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String time(java.time.Instant)</function-signature>
  </function>
  <function>
    <function-name>text</function-name><function-class>org.milena.web.page.Format</function-class>
    <function-signature>java.lang.String text(java.lang.String, java.lang.Object)</function-signature>
  </function>
</facelet-taglib>
