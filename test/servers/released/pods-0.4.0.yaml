# The hashes of the pods that the release 0f03f7d0 rendered from v1-declarations.ts. Never change them.
Etcd with V1, no option:
  StatefulSet prod/server: 3b33e9ca6da061e8
  Deployment prod/shop: 67c8589defc94c84
  Job prod/migrate: 559cd095ae0f0dc5
Etcd with V1, all options:
  StatefulSet prod/server: 0cf7578988d48de5
  CronJob prod/server-backup: 73935a5a81727e16
  Deployment prod/server-restore: 5500947375850ccf
  Deployment prod/shop: a9315b15bcfc72c0
  Job prod/migrate: a5692e8157414e41
Etcd with V1, all options and one member:
  StatefulSet prod/server: c2140af23459a4d3
  CronJob prod/server-backup: 73935a5a81727e16
  Deployment prod/server-restore: 5500947375850ccf
  Deployment prod/shop: a9315b15bcfc72c0
  Job prod/migrate: a5692e8157414e41
Etcd with V1, only PVCs:
  StatefulSet prod/server: 1733f15ba7c1d24e
  CronJob prod/server-backup: 12b02aef6592905b
  Deployment prod/server-restore: f0cc99c00e38a46b
  Deployment prod/shop: 67c8589defc94c84
  Job prod/migrate: 559cd095ae0f0dc5
Etcd with V1, only a cloud identity:
  StatefulSet prod/server: 1733f15ba7c1d24e
  CronJob prod/server-backup: a82798540e716e00
  Deployment prod/server-restore: fb444bfbddac6c4c
  Deployment prod/shop: 67c8589defc94c84
  Job prod/migrate: 559cd095ae0f0dc5
Kafka with V1, no option:
  StatefulSet prod/server: 3a4349ce6283266b
  Deployment prod/shop: 3b991bf223576021
  Job prod/migrate: 894934f5475d775c
Kafka with V1, all options:
  StatefulSet prod/server: 1ce6fdce92c5e6be
  Deployment prod/shop: cc7154247c568279
  Job prod/migrate: ba6ec52e0e8d5bd6
Kafka with V1, all options and one member:
  StatefulSet prod/server: 61c504330191b6ba
  Deployment prod/shop: bc2641787f2f9c77
  Job prod/migrate: 00f370aa18662388
Memcached with V1, no option:
  StatefulSet prod/server: 306f62512a451b37
  Deployment prod/shop: c7901d0a61522247
  Job prod/migrate: 6de4b39871297f79
Memcached with V1, all options:
  StatefulSet prod/server: 875bfcbb4fbc550c
  Deployment prod/shop: 5eb6cf7202874ea9
  Job prod/migrate: 35dfe096139321b2
Memcached with V1, all options and one member:
  StatefulSet prod/server: 0b8e4e1d7dc4676a
  Deployment prod/shop: 23872124409c5040
  Job prod/migrate: 586cb8c6e1e079ed
MySql with V1, no option:
  StatefulSet prod/server: 985295681bcec442
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V1, all options:
  StatefulSet prod/server: 2ee54ff876eb224d
  CronJob prod/server-backup: 48ed68e1d4b3a7f9
  CronJob prod/server-verify: 39f6b4ade56c1e6d
  Deployment prod/server-restore: ca5f8fe8e256836f
  CronJob prod/server-databases: 29d3ffe8df281ea6
  Job prod/server-databases-29d3f: 29d3ffe8df281ea6
  Deployment prod/shop: d2f9025122a0324e
  Job prod/migrate: feaf341c75687c5c
MySql with V1, all options and one member:
  StatefulSet prod/server: d856be464541c5b3
  CronJob prod/server-backup: 48ed68e1d4b3a7f9
  CronJob prod/server-verify: 39f6b4ade56c1e6d
  Deployment prod/server-restore: ca5f8fe8e256836f
  CronJob prod/server-databases: 29d3ffe8df281ea6
  Job prod/server-databases-29d3f: 29d3ffe8df281ea6
  Deployment prod/shop: d2f9025122a0324e
  Job prod/migrate: feaf341c75687c5c
MySql with V1, only PVCs:
  StatefulSet prod/server: 057b5f90be66c6eb
  CronJob prod/server-backup: 3f8d132c3f05dd1b
  CronJob prod/server-verify: 43cee0cf1a2fb7a5
  Deployment prod/server-restore: 40d5a59677cefa9f
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V1, only a cloud identity:
  StatefulSet prod/server: 200a180948c76446
  CronJob prod/server-backup: d3c367f285bcc501
  CronJob prod/server-verify: fa308ca588388409
  Deployment prod/server-restore: 7d314b868f12af52
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V1, only a copy:
  StatefulSet prod/server: 4a148dc831ecc5bb
  Deployment prod/server-restore: c820a975dd476b4b
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
Nats with V1, no option:
  StatefulSet prod/server: c3787c141cacd564
  Deployment prod/shop: 6772c2a2755d9d3d
  Job prod/migrate: 509daad8ebb504ef
Nats with V1, all options:
  StatefulSet prod/server: b59278f788857a79
  Deployment prod/shop: 77ac66505d0bfcff
  Job prod/migrate: 788eea392533de00
Nats with V1, all options and one member:
  StatefulSet prod/server: 408cba99ba279db9
  Deployment prod/shop: 77ac66505d0bfcff
  Job prod/migrate: 788eea392533de00
Postgres with V1, no option:
  StatefulSet prod/server: c6d4018090b74589
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V1, all options:
  StatefulSet prod/server: 0ca8ea8d70557767
  CronJob prod/server-backup: 703fd1d630dfe566
  CronJob prod/server-verify: f0975ce92af79465
  Deployment prod/server-restore: ca5f8fe8e256836f
  CronJob prod/server-databases: 9c3369e25f96fe9b
  Job prod/server-databases-9c336: 9c3369e25f96fe9b
  Deployment prod/shop: 03ef1be21c5d857d
  Job prod/migrate: 10b18a34d5df66c3
Postgres with V1, all options and one member:
  StatefulSet prod/server: a1073c99b6249775
  CronJob prod/server-backup: 703fd1d630dfe566
  CronJob prod/server-verify: f0975ce92af79465
  Deployment prod/server-restore: ca5f8fe8e256836f
  CronJob prod/server-databases: 9c3369e25f96fe9b
  Job prod/server-databases-9c336: 9c3369e25f96fe9b
  Deployment prod/shop: 03ef1be21c5d857d
  Job prod/migrate: 10b18a34d5df66c3
Postgres with V1, only PVCs:
  StatefulSet prod/server: 39e17aa3a6579bac
  CronJob prod/server-backup: 2ec5e50e53d7f177
  CronJob prod/server-verify: 3b8138029d8c6efd
  Deployment prod/server-restore: 40d5a59677cefa9f
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V1, only a cloud identity:
  StatefulSet prod/server: 2cdaf22c873c1fd7
  CronJob prod/server-backup: 3f0370f95ea249f9
  CronJob prod/server-verify: b1b325d0b0151756
  Deployment prod/server-restore: 7d314b868f12af52
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V1, only a copy:
  StatefulSet prod/server: 94bb0372cb7cb504
  Deployment prod/server-restore: b6f43d3984e1bd61
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Prometheus with V1, no option:
  StatefulSet prod/server: 7bc45c2450d63b90
  Deployment prod/shop: 7f208e111c9dfb84
  Job prod/migrate: ffdb19625576a5c1
Prometheus with V1, all options:
  StatefulSet prod/server: e488826826135534
  Deployment prod/shop: 7f208e111c9dfb84
  Job prod/migrate: ffdb19625576a5c1
Prometheus with V1, all options and one member:
  StatefulSet prod/server: 6378c524f18a1d16
  Deployment prod/shop: 7f208e111c9dfb84
  Job prod/migrate: ffdb19625576a5c1
Redis.cache with V1, no option:
  StatefulSet prod/server: 3da4a8862593156a
  Deployment prod/shop: d6b9069844b9d5e4
  Job prod/migrate: f252d43c6605f3b1
Redis.cache with V1, all options:
  StatefulSet prod/server: c9f0a9cd48ae86a4
  Deployment prod/shop: a96cbeeb2777a83a
  Job prod/migrate: e36c9378f1c5b6de
Redis with V1, no option:
  StatefulSet prod/server: e070d990b1b8a5f3
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V1, all options:
  StatefulSet prod/server: d94cb41251a26542
  CronJob prod/server-backup: 92c66c429c480170
  CronJob prod/server-verify: 8a37e290fc6ed67f
  Deployment prod/server-restore: ca5f8fe8e256836f
  Deployment prod/shop: 0cc094e56300bb11
  Job prod/migrate: 9b310d5071ef0be4
Redis with V1, all options and one member:
  StatefulSet prod/server: cf7f93866b41aa6d
  CronJob prod/server-backup: 92c66c429c480170
  CronJob prod/server-verify: 4461216baca0be9e
  Deployment prod/server-restore: ca5f8fe8e256836f
  Deployment prod/shop: b5ac41c23d7ea4a9
  Job prod/migrate: 8230e62db779f9b6
Redis with V1, only PVCs:
  StatefulSet prod/server: 6344116b0451b603
  CronJob prod/server-backup: bae667a2e56b375a
  CronJob prod/server-verify: d9c2d94f1d0d6cd1
  Deployment prod/server-restore: 40d5a59677cefa9f
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V1, only a cloud identity:
  StatefulSet prod/server: f9beee5ded982814
  CronJob prod/server-backup: 51fabff0b7a0de0a
  CronJob prod/server-verify: 5333fc5650fa3f02
  Deployment prod/server-restore: 7d314b868f12af52
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V1, only a copy:
  StatefulSet prod/server: 48b8560528f2b52f
  Deployment prod/server-restore: d811f71e8313afad
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
ZooKeeper with V1, no option:
  StatefulSet prod/server: 2078bb91c19c1fc8
  Deployment prod/shop: 68c83c95231416ce
  Job prod/migrate: 0824799f18fb5b57
ZooKeeper with V1, all options:
  StatefulSet prod/server: 900446bba27e8bd3
  Deployment prod/shop: 8f066cbc862b8d77
  Job prod/migrate: 57cf70db0eff202a
ZooKeeper with V1, all options and one member:
  StatefulSet prod/server: 1f74ab9924acea0b
  Deployment prod/shop: 8f066cbc862b8d77
  Job prod/migrate: 57cf70db0eff202a
