# Builds the output of `derrno vendor ... --out src`, as an ESP-IDF component or as a subdirectory of another CMake project.
if(ESP_PLATFORM)
  idf_component_register(SRCS "src/derrno.c" INCLUDE_DIRS "src" REQUIRES esp_timer)
  return()
endif()

cmake_minimum_required(VERSION 3.14)
project(derrno_embedded LANGUAGES C)

add_library(derrno STATIC src/derrno.c)
add_library(derrno::derrno ALIAS derrno)
target_include_directories(derrno PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}/src")
