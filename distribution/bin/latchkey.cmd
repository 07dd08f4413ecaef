@echo off
rem Runs Latchkey: latchkey COMMAND [OPTIONS], latchkey --help. Requires Java 25 or later.
rem JAVA_HOME selects the JVM, and LATCHKEY_JAVA_OPTS adds JVM options.
rem Commands receive only its system properties and maximum heap size, and all of LATCHKEY_COMMAND_JAVA_OPTS.
rem Child processes inherit every variable set here, so all names have a private prefix.
setlocal EnableExtensions DisableDelayedExpansion
set "_LATCHKEY_HOME=%~dp0.."
set "_LATCHKEY_JAR=%_LATCHKEY_HOME%\lib\latchkey.jar"
rem in a clone, where Maven puts it
if not exist "%_LATCHKEY_JAR%" set "_LATCHKEY_JAR=%_LATCHKEY_HOME%\target\latchkey.jar"
if not exist "%_LATCHKEY_JAR%" goto no_jar
set "_LATCHKEY_JAVA=java.exe"
if defined JAVA_HOME set "_LATCHKEY_JAVA=%JAVA_HOME:"=%\bin\java.exe"
if defined JAVA_HOME if not exist "%_LATCHKEY_JAVA%" goto no_java
if not defined JAVA_HOME for %%j in (java.exe) do if "%%~$PATH:j" == "" goto no_java
rem --full-version starts no JVM. Without "call", cmd would strip the quotes from some paths.
set "_LATCHKEY_JAVA_VERSION=0"
for /f "tokens=2 delims=.+- " %%v in ('call "%_LATCHKEY_JAVA%" --full-version 2^>nul') do set "_LATCHKEY_JAVA_VERSION=%%v"
if %_LATCHKEY_JAVA_VERSION% lss 25 goto no_java
if "%~1" == "server" goto server
if "%~1" == "dev" goto server
set "_LATCHKEY_OPTIONS=--sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djdk.reflect.useNativeAccessorOnly=true"
if not defined LATCHKEY_JAVA_OPTS if not defined JAVA_TOOL_OPTIONS if not defined JDK_JAVA_OPTIONS if not defined _JAVA_OPTIONS goto command
rem A command may inherit a server's collector, agents, ports and log files, so a first JVM selects the options that both
rem can share. If a JVM cannot even start without the variables, they stay as they are.
:scratch
rem Scripts that start in the same second get the same random numbers, but only one can create the directory.
set "_LATCHKEY_SCRATCH=%TEMP%\latchkey-%RANDOM%-%RANDOM%"
md "%_LATCHKEY_SCRATCH%" 2>nul && goto select
if exist "%_LATCHKEY_SCRATCH%" goto scratch
goto command
:select
rem The CLI restores these variables for the programs that it runs. Delayed expansion copies special characters as they are.
setlocal EnableDelayedExpansion
set "_LATCHKEY_JAVA_TOOL_OPTIONS=!JAVA_TOOL_OPTIONS!"
set "_LATCHKEY_JDK_JAVA_OPTIONS=!JDK_JAVA_OPTIONS!"
set "_LATCHKEY__JAVA_OPTIONS=!_JAVA_OPTIONS!"
for %%v in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do set "%%v="
setlocal DisableDelayedExpansion
"%_LATCHKEY_JAVA%" %_LATCHKEY_OPTIONS% -Xmx32m -Xlog:disable -jar "%_LATCHKEY_JAR%" --command-jvm-options >"%_LATCHKEY_SCRATCH%\options"
if not "%errorlevel%" == "0" goto not_selected
"%_LATCHKEY_JAVA%" %_LATCHKEY_OPTIONS% "@%_LATCHKEY_SCRATCH%\options" %LATCHKEY_COMMAND_JAVA_OPTS% -jar "%_LATCHKEY_JAR%" %*
set "_LATCHKEY_EXIT=%errorlevel%"
rd /s /q "%_LATCHKEY_SCRATCH%"
exit /b %_LATCHKEY_EXIT%
:not_selected
endlocal
endlocal
rd /s /q "%_LATCHKEY_SCRATCH%"
:command
rem The JVM runs last, so its exit code becomes this script's. Arguments are not stored in a variable, because cmd would
rem expand special characters in them a second time.
"%_LATCHKEY_JAVA%" %_LATCHKEY_OPTIONS% %LATCHKEY_JAVA_OPTS% %LATCHKEY_COMMAND_JAVA_OPTS% -jar "%_LATCHKEY_JAR%" %*
exit /b %errorlevel%
:server
"%_LATCHKEY_JAVA%" "@%_LATCHKEY_HOME%\conf\jvm.options" %LATCHKEY_JAVA_OPTS% -jar "%_LATCHKEY_JAR%" %*
exit /b %errorlevel%
:no_jar
echo latchkey: "%_LATCHKEY_JAR%" is missing: unpack the archive again>&2
exit /b 1
:no_java
echo latchkey: "%_LATCHKEY_JAVA%" is missing or too old; install Java 25 or later, or correct JAVA_HOME>&2
exit /b 1
