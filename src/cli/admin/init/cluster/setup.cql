-- `holdfast schema setup` runs this file once, as Cassandra's default superuser.
ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE KEYSPACE IF NOT EXISTS holdfast WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE ROLE IF NOT EXISTS holdfast WITH LOGIN = true;
GRANT ALL PERMISSIONS ON KEYSPACE holdfast TO holdfast;
GRANT SELECT ON KEYSPACE system_views TO holdfast;
-- A node that logged in earlier would leave the missing permissions in a cache.
ALTER ROLE holdfast WITH PASSWORD = '%PASSWORD%';
-- This comes last, so that an interrupted setup can be repeated. Only this file has the new password.
ALTER ROLE cassandra WITH PASSWORD = '%SUPERUSER_PASSWORD%';
