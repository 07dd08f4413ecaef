@echo off
rem Runs Latchkey: latchkey COMMAND [OPTIONS], latchkey --help. Needs Java 17 or newer and nothing else.
rem JAVA_HOME chooses the Java, LATCHKEY_JAVA_OPTS gives it more options.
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
rem The last line that runs is Java's, so its exit code is that of this file. What was typed stands in no variable: cmd would
rem look for its own signs in it once more.
"%_LATCHKEY_JAVA%" -XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 %LATCHKEY_JAVA_OPTS% -jar "%_LATCHKEY_JAR%" %*
exit /b %errorlevel%
:server
"%_LATCHKEY_JAVA%" "@%_LATCHKEY_HOME%\conf\jvm.options" %LATCHKEY_JAVA_OPTS% -jar "%_LATCHKEY_JAR%" %*
exit /b %errorlevel%
:no_jar
echo latchkey: %_LATCHKEY_JAR% is missing: unpack the archive again>&2
exit /b 1
:no_java
echo latchkey: there is no %_LATCHKEY_JAVA%: install Java 17 or newer, or correct JAVA_HOME>&2
exit /b 1
