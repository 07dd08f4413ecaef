@echo off
rem Runs Latchkey: latchkey COMMAND [OPTIONS], latchkey --help. Requires Java 17 or later.
rem JAVA_HOME selects the JVM, and LATCHKEY_JAVA_OPTS adds JVM options.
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
if "%~1" == "server" goto server
if "%~1" == "dev" goto server
rem The JVM runs last, so its exit code becomes this script's. Arguments are not stored in a variable, because cmd would
rem expand special characters in them a second time.
"%_LATCHKEY_JAVA%" -XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dfile.encoding=UTF-8 %LATCHKEY_JAVA_OPTS% -jar "%_LATCHKEY_JAR%" %*
exit /b %errorlevel%
:server
"%_LATCHKEY_JAVA%" "@%_LATCHKEY_HOME%\conf\jvm.options" %LATCHKEY_JAVA_OPTS% -jar "%_LATCHKEY_JAR%" %*
exit /b %errorlevel%
:no_jar
echo latchkey: %_LATCHKEY_JAR% is missing: unpack the archive again>&2
exit /b 1
:no_java
echo latchkey: %_LATCHKEY_JAVA% not found; install Java 17 or later, or correct JAVA_HOME>&2
exit /b 1
