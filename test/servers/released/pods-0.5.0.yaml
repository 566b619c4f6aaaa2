# The hashes of the pods that the release b489fdb7 rendered from v2-declarations.ts. Never change them.
Etcd with V2, no option:
  StatefulSet prod/server: 3b33e9ca6da061e8
  Deployment prod/shop: 67c8589defc94c84
  Job prod/migrate: 559cd095ae0f0dc5
Etcd with V2, all options:
  StatefulSet prod/server: 6a24f42f0a9eb450
  CronJob prod/server-backup: ea35c2629d55d0a2
  Deployment prod/server-restore: df14ba198b8813d2
  Deployment prod/shop: a9315b15bcfc72c0
  Job prod/migrate: a5692e8157414e41
Etcd with V2, all options and one member:
  StatefulSet prod/server: d68cda2de80c3775
  CronJob prod/server-backup: ea35c2629d55d0a2
  Deployment prod/server-restore: df14ba198b8813d2
  Deployment prod/shop: a9315b15bcfc72c0
  Job prod/migrate: a5692e8157414e41
Etcd with V2, only PVCs:
  StatefulSet prod/server: 1733f15ba7c1d24e
  CronJob prod/server-backup: 12b02aef6592905b
  Deployment prod/server-restore: f0cc99c00e38a46b
  Deployment prod/shop: 67c8589defc94c84
  Job prod/migrate: 559cd095ae0f0dc5
Etcd with V2, only a cloud identity:
  StatefulSet prod/server: 1733f15ba7c1d24e
  CronJob prod/server-backup: a82798540e716e00
  Deployment prod/server-restore: fb444bfbddac6c4c
  Deployment prod/shop: 67c8589defc94c84
  Job prod/migrate: 559cd095ae0f0dc5
Kafka with V2, no option:
  StatefulSet prod/server: 3a4349ce6283266b
  Deployment prod/shop: 3b991bf223576021
  Job prod/migrate: 894934f5475d775c
Kafka with V2, all options:
  StatefulSet prod/server: 47c83613f363da79
  Deployment prod/shop: cc7154247c568279
  Job prod/migrate: ba6ec52e0e8d5bd6
Kafka with V2, all options and one member:
  StatefulSet prod/server: a0c891a478012a67
  Deployment prod/shop: bc2641787f2f9c77
  Job prod/migrate: 00f370aa18662388
MariaDb with V2, no option:
  StatefulSet prod/server: 3c434a80b76b86d8
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, all options:
  StatefulSet prod/server: a65d80841f71ee62
  CronJob prod/server-backup: fdc39c3da9f0a41c
  CronJob prod/server-verify: 326e7bf999bc001f
  Deployment prod/server-restore: 41425a1b7d5145b6
  CronJob prod/server-databases: 5d1917fb0da98adb
  Job prod/server-databases-5d191: 5d1917fb0da98adb
  Deployment prod/shop: d2f9025122a0324e
  Job prod/migrate: feaf341c75687c5c
MariaDb with V2, all options and one member:
  StatefulSet prod/server: a65d80841f71ee62
  CronJob prod/server-backup: fdc39c3da9f0a41c
  CronJob prod/server-verify: 326e7bf999bc001f
  Deployment prod/server-restore: 41425a1b7d5145b6
  CronJob prod/server-databases: 5d1917fb0da98adb
  Job prod/server-databases-5d191: 5d1917fb0da98adb
  Deployment prod/shop: d2f9025122a0324e
  Job prod/migrate: feaf341c75687c5c
MariaDb with V2, only PVCs:
  StatefulSet prod/server: 517e8ec9e8e262d4
  CronJob prod/server-backup: 1ef6bd5d84924566
  CronJob prod/server-verify: 7abc5398c1e39f7a
  Deployment prod/server-restore: 40d5a59677cefa9f
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, only a cloud identity:
  StatefulSet prod/server: d312fa9de260c900
  CronJob prod/server-backup: 82ec67e119d967ad
  CronJob prod/server-verify: 75a5517aff4f3508
  Deployment prod/server-restore: 7d314b868f12af52
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, only a copy:
  StatefulSet prod/server: 21e969bbe709da93
  Deployment prod/server-restore: 0b2bddecbf8ed98c
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, only the newest backup:
  StatefulSet prod/server: aae228e887124c6c
  CronJob prod/server-backup: 959984e4b8299e72
  CronJob prod/server-verify: bda793050a907e00
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, only an empty start:
  StatefulSet prod/server: aae228e887124c6c
  CronJob prod/server-backup: 959984e4b8299e72
  CronJob prod/server-verify: bda793050a907e00
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, only a rollback:
  StatefulSet prod/server: 4a6b246c7aef6bbb
  CronJob prod/server-backup: 959984e4b8299e72
  CronJob prod/server-verify: 9cba902d6f395f85
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, only a restore with a cloud identity:
  StatefulSet prod/server: b20ec3e2a66d6f27
  CronJob prod/server-backup: 82ec67e119d967ad
  CronJob prod/server-verify: 88f86a496292c357
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MariaDb with V2, only keys in two Secrets:
  StatefulSet prod/server: cb2ee7e94ef913d7
  CronJob prod/server-backup: 7fd805e0fb5dddc9
  CronJob prod/server-verify: f045099d0d260075
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
Memcached with V2, no option:
  StatefulSet prod/server: 306f62512a451b37
  Deployment prod/shop: c7901d0a61522247
  Job prod/migrate: 6de4b39871297f79
Memcached with V2, all options:
  StatefulSet prod/server: 38149e85857e6fdb
  Deployment prod/shop: 5eb6cf7202874ea9
  Job prod/migrate: 35dfe096139321b2
Memcached with V2, all options and one member:
  StatefulSet prod/server: dacc2d38ba93aaf4
  Deployment prod/shop: 23872124409c5040
  Job prod/migrate: 586cb8c6e1e079ed
MySql with V2, no option:
  StatefulSet prod/server: d36c15f04bac4f49
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, all options:
  StatefulSet prod/server: c4de23a12f97c3dd
  CronJob prod/server-backup: 14c8330762769eab
  CronJob prod/server-verify: c81a4b9bc8fa5119
  Deployment prod/server-restore: 41425a1b7d5145b6
  CronJob prod/server-databases: 5a6275727d403ef2
  Job prod/server-databases-5a627: 5a6275727d403ef2
  Deployment prod/shop: d2f9025122a0324e
  Job prod/migrate: feaf341c75687c5c
MySql with V2, all options and one member:
  StatefulSet prod/server: f5b5e3e1943b61d9
  CronJob prod/server-backup: 14c8330762769eab
  CronJob prod/server-verify: c81a4b9bc8fa5119
  Deployment prod/server-restore: 41425a1b7d5145b6
  CronJob prod/server-databases: 5a6275727d403ef2
  Job prod/server-databases-5a627: 5a6275727d403ef2
  Deployment prod/shop: d2f9025122a0324e
  Job prod/migrate: feaf341c75687c5c
MySql with V2, only PVCs:
  StatefulSet prod/server: 25db8544f9c0301a
  CronJob prod/server-backup: 3f8d132c3f05dd1b
  CronJob prod/server-verify: d0aaeba6aca351ad
  Deployment prod/server-restore: 40d5a59677cefa9f
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, only a cloud identity:
  StatefulSet prod/server: 7e62b8943559f6a8
  CronJob prod/server-backup: d3c367f285bcc501
  CronJob prod/server-verify: 6b07f86381dcdc64
  Deployment prod/server-restore: 7d314b868f12af52
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, only a copy:
  StatefulSet prod/server: 67bbc7b04688d79c
  Deployment prod/server-restore: c820a975dd476b4b
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, only the newest backup:
  StatefulSet prod/server: d36f3d205e9eca26
  CronJob prod/server-backup: 8f168d1e7d020313
  CronJob prod/server-verify: 52837874b506059f
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, only an empty start:
  StatefulSet prod/server: d36f3d205e9eca26
  CronJob prod/server-backup: 8f168d1e7d020313
  CronJob prod/server-verify: 52837874b506059f
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, only a rollback:
  StatefulSet prod/server: bd725606ebf297ad
  CronJob prod/server-backup: 8f168d1e7d020313
  CronJob prod/server-verify: f6f9fec95d498a53
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, only a restore with a cloud identity:
  StatefulSet prod/server: f5ce09bf938f054d
  CronJob prod/server-backup: d3c367f285bcc501
  CronJob prod/server-verify: 0cef941f5a67274e
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
MySql with V2, only keys in two Secrets:
  StatefulSet prod/server: 2cdc86ba91ea6c5e
  CronJob prod/server-backup: 757c396735126bc9
  CronJob prod/server-verify: 275793e31ed48ef4
  Deployment prod/shop: 0f4e45585c35ff09
  Job prod/migrate: 84a3ab9e03db8f41
Nats with V2, no option:
  StatefulSet prod/server: 3bf4135e67f590c8
  Deployment prod/shop: 6772c2a2755d9d3d
  Job prod/migrate: 509daad8ebb504ef
Nats with V2, all options:
  StatefulSet prod/server: 7abb4290dcd6f153
  Deployment prod/shop: 77ac66505d0bfcff
  Job prod/migrate: 788eea392533de00
Nats with V2, all options and one member:
  StatefulSet prod/server: 6bd33143b2016ab7
  Deployment prod/shop: 77ac66505d0bfcff
  Job prod/migrate: 788eea392533de00
Postgres with V2, no option:
  StatefulSet prod/server: c6d4018090b74589
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, all options:
  StatefulSet prod/server: 5624e67765646df9
  CronJob prod/server-backup: 445ba69286a2ff01
  CronJob prod/server-verify: bd0b3cdf5103d9c2
  Deployment prod/server-restore: 41425a1b7d5145b6
  CronJob prod/server-databases: 5028d9400cb0d315
  Job prod/server-databases-5028d: 5028d9400cb0d315
  Deployment prod/shop: 03ef1be21c5d857d
  Job prod/migrate: 10b18a34d5df66c3
Postgres with V2, all options and one member:
  StatefulSet prod/server: 1e43e0854193bc5b
  CronJob prod/server-backup: 445ba69286a2ff01
  CronJob prod/server-verify: bd0b3cdf5103d9c2
  Deployment prod/server-restore: 41425a1b7d5145b6
  CronJob prod/server-databases: 5028d9400cb0d315
  Job prod/server-databases-5028d: 5028d9400cb0d315
  Deployment prod/shop: 03ef1be21c5d857d
  Job prod/migrate: 10b18a34d5df66c3
Postgres with V2, only PVCs:
  StatefulSet prod/server: 39e17aa3a6579bac
  CronJob prod/server-backup: 2ec5e50e53d7f177
  CronJob prod/server-verify: 3b8138029d8c6efd
  Deployment prod/server-restore: 40d5a59677cefa9f
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only a cloud identity:
  StatefulSet prod/server: 2cdaf22c873c1fd7
  CronJob prod/server-backup: 3f0370f95ea249f9
  CronJob prod/server-verify: b1b325d0b0151756
  Deployment prod/server-restore: 7d314b868f12af52
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only a copy:
  StatefulSet prod/server: 94bb0372cb7cb504
  Deployment prod/server-restore: b6f43d3984e1bd61
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only the newest backup:
  StatefulSet prod/server: b6fb7ac8e530f442
  CronJob prod/server-backup: 231fef7c280b08a9
  CronJob prod/server-verify: 0fb83a6dfdca2684
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only an empty start:
  StatefulSet prod/server: b6fb7ac8e530f442
  CronJob prod/server-backup: 231fef7c280b08a9
  CronJob prod/server-verify: 0fb83a6dfdca2684
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only a rollback:
  StatefulSet prod/server: d5190f34abf41bbe
  CronJob prod/server-backup: 231fef7c280b08a9
  CronJob prod/server-verify: b6b1da1daea63e13
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only a restore with a cloud identity:
  StatefulSet prod/server: 8e665e4741b22e1e
  CronJob prod/server-backup: 3f0370f95ea249f9
  CronJob prod/server-verify: 377835618094f1fe
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only keys in two Secrets:
  StatefulSet prod/server: 540b9b25beab2be6
  CronJob prod/server-backup: 8be9ca30f1e217f5
  CronJob prod/server-verify: bef830a5fc7b390a
  Deployment prod/shop: d434894fabec2f51
  Job prod/migrate: b3c45119e340ba61
Postgres with V2, only rights of the owners:
  StatefulSet prod/server: c422958400e0f0b2
  CronJob prod/server-databases: a4fe1caa424034c6
  Job prod/server-databases-a4fe1: a4fe1caa424034c6
  Deployment prod/shop: 39b8cb4c0f63dea9
  Job prod/migrate: e060490836670049
Prometheus with V2, no option:
  StatefulSet prod/server: 7bc45c2450d63b90
  Deployment prod/shop: 7f208e111c9dfb84
  Job prod/migrate: ffdb19625576a5c1
Prometheus with V2, all options:
  StatefulSet prod/server: d28ee60480a3f3f7
  Deployment prod/shop: 7f208e111c9dfb84
  Job prod/migrate: ffdb19625576a5c1
Prometheus with V2, all options and one member:
  StatefulSet prod/server: 51bc91a40518d03b
  Deployment prod/shop: 7f208e111c9dfb84
  Job prod/migrate: ffdb19625576a5c1
Redis.cache with V2, no option:
  StatefulSet prod/server: 3da4a8862593156a
  Deployment prod/shop: d6b9069844b9d5e4
  Job prod/migrate: f252d43c6605f3b1
Redis.cache with V2, all options:
  StatefulSet prod/server: 824da662dac81e72
  Deployment prod/shop: a96cbeeb2777a83a
  Job prod/migrate: e36c9378f1c5b6de
Redis with V2, no option:
  StatefulSet prod/server: e070d990b1b8a5f3
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, all options:
  StatefulSet prod/server: e92b108a985c646a
  CronJob prod/server-backup: 3f21d16ffd050045
  CronJob prod/server-verify: ab1d398cad1ccb9b
  Deployment prod/server-restore: 41425a1b7d5145b6
  Deployment prod/shop: 0cc094e56300bb11
  Job prod/migrate: 9b310d5071ef0be4
Redis with V2, all options and one member:
  StatefulSet prod/server: e3090fae318b7905
  CronJob prod/server-backup: 3f21d16ffd050045
  CronJob prod/server-verify: 89ded66a47e036fa
  Deployment prod/server-restore: 41425a1b7d5145b6
  Deployment prod/shop: b5ac41c23d7ea4a9
  Job prod/migrate: 8230e62db779f9b6
Redis with V2, only PVCs:
  StatefulSet prod/server: 6344116b0451b603
  CronJob prod/server-backup: bae667a2e56b375a
  CronJob prod/server-verify: d9c2d94f1d0d6cd1
  Deployment prod/server-restore: 40d5a59677cefa9f
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, only a cloud identity:
  StatefulSet prod/server: f9beee5ded982814
  CronJob prod/server-backup: 51fabff0b7a0de0a
  CronJob prod/server-verify: 5333fc5650fa3f02
  Deployment prod/server-restore: 7d314b868f12af52
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, only a copy:
  StatefulSet prod/server: 48b8560528f2b52f
  Deployment prod/server-restore: d811f71e8313afad
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, only the newest backup:
  StatefulSet prod/server: c6d1d207860efebc
  CronJob prod/server-backup: 7372da0c450000b0
  CronJob prod/server-verify: 63eb90114459ca1d
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, only an empty start:
  StatefulSet prod/server: c6d1d207860efebc
  CronJob prod/server-backup: 7372da0c450000b0
  CronJob prod/server-verify: 63eb90114459ca1d
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, only a rollback:
  StatefulSet prod/server: a30193829b6af799
  CronJob prod/server-backup: 7372da0c450000b0
  CronJob prod/server-verify: 3e3b2d375f79793c
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, only a restore with a cloud identity:
  StatefulSet prod/server: c45dd16290ac0ba5
  CronJob prod/server-backup: 51fabff0b7a0de0a
  CronJob prod/server-verify: ff40a2c7f7303aa5
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
Redis with V2, only keys in two Secrets:
  StatefulSet prod/server: c4a6adec1a622d96
  CronJob prod/server-backup: 988400b9fe1a225d
  CronJob prod/server-verify: af06b850e2ec4cdc
  Deployment prod/shop: a588afa32e3f4e5d
  Job prod/migrate: aca9623136d28684
ZooKeeper with V2, no option:
  StatefulSet prod/server: 2078bb91c19c1fc8
  Deployment prod/shop: 68c83c95231416ce
  Job prod/migrate: 0824799f18fb5b57
ZooKeeper with V2, all options:
  StatefulSet prod/server: 80b2ce2adbe2a35b
  Deployment prod/shop: 8f066cbc862b8d77
  Job prod/migrate: 57cf70db0eff202a
ZooKeeper with V2, all options and one member:
  StatefulSet prod/server: e78b88f2cdb5502a
  Deployment prod/shop: 8f066cbc862b8d77
  Job prod/migrate: 57cf70db0eff202a
