orrery_tests(core
  SOURCES call_log_test.cpp description_test.cpp distribution_test.cpp distribution_text_test.cpp flat_table_test.cpp form_test.cpp message_test.cpp name_test.cpp
          nearest_name_test.cpp normal_quantile_test.cpp parameters_test.cpp random_test.cpp record_test.cpp ring_test.cpp time_test.cpp vectors_test.cpp
          fields_test.cpp packed_rows_test.cpp statistic_test.cpp value_text_test.cpp
  LINKS orrery_base rapidcheck)

# glibc picks its functions by what the processor can do; told that there is no FMA and AVX2 it picks others.
add_test(NAME "core: the same bits without fused multiply-add" COMMAND core_tests "*have the same bits*")
set_tests_properties("core: the same bits without fused multiply-add" PROPERTIES
  ENVIRONMENT "GLIBC_TUNABLES=glibc.cpu.hwcaps=-FMA,-FMA4,-AVX2,-AVX2_Usable,-FMA_Usable,-FMA4_Usable")

orrery_test_if(ORRERY_VECTORS "core: ORRERY_VECTORS names vectors that some test replays" core_tests more-vectors)
