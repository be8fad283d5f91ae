<?xml version="1.0" encoding="UTF-8"?>
<server xmlns="urn:jboss:domain:community:20.0">
    <extensions/>
    <management>
        <management-interfaces><http-interface><socket-binding http="management-http"/></http-interface></management-interfaces>
    </management>
    <profile>
        <subsystem xmlns="urn:wildfly:elytron:community:18.0"/>
        <subsystem xmlns="urn:jboss:domain:undertow:community:14.0">
            <server name="default-server">
                <!-- for large uploads -->
                <http-listener name="default" socket-binding="http" redirect-socket="https" max-post-size="99"/>
            </server>
        </subsystem>
    </profile>
    <interfaces>
        <interface name="management"><inet-address value="${jboss.bind.address.management:127.0.0.1}"/></interface>
        <interface name="public"><inet-address value="${jboss.bind.address:127.0.0.1}"/></interface>
    </interfaces>
    <socket-binding-group name="standard-sockets" default-interface="public" port-offset="${jboss.socket.binding.port-offset:0}">
        <socket-binding name="http" port="${jboss.http.port:8080}"/>
        <socket-binding name="management-http" interface="management" port="${jboss.management.http.port:9990}"/>
    </socket-binding-group>
</server>
