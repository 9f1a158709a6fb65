# derrno in C99, without a library: a component of ESP-IDF, and a subdirectory of any other CMake project.
if(ESP_PLATFORM)
  idf_component_register(SRCS "src/derrno_words.c" INCLUDE_DIRS "include")
  target_compile_definitions(${COMPONENT_LIB} INTERFACE DERRNO_INLINE_WORDS_DECLARE)
  return()
endif()

cmake_minimum_required(VERSION 3.14)
project(derrno_embedded LANGUAGES C)

add_library(derrno_inline INTERFACE)
add_library(derrno::inline ALIAS derrno_inline)
target_include_directories(derrno_inline INTERFACE "${CMAKE_CURRENT_SOURCE_DIR}/include")

# Names and messages: much flash where they are used.
add_library(derrno_words STATIC src/derrno_words.c)
add_library(derrno::words ALIAS derrno_words)
target_link_libraries(derrno_words PUBLIC derrno_inline)
target_compile_definitions(derrno_words INTERFACE DERRNO_INLINE_WORDS_DECLARE)
