global using Procedures.Tests;
global using Shouldly;
global using Xunit;
