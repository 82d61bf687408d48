using System.Text.RegularExpressions;
using Procedures.Tests;

[assembly: AssemblyFixture(typeof(CallersSettings))]

namespace Procedures.Tests;

/// <summary>Removes the product's settings from the environment before any test runs, because every host would read them.</summary>
public sealed partial class CallersSettings
{
    public CallersSettings()
    {
        foreach (string name in Environment.GetEnvironmentVariables().Keys)
            if (IsSetting(name))
                Environment.SetEnvironmentVariable(name, null);
    }

    public static bool IsSetting(string variable) => SettingName().IsMatch(variable);

    /// <summary>A name with a section, such as Backup__Key, or one of the few without.</summary>
    [GeneratedRegex(
        @"\w(__|:)\w|^(ASPNETCORE|OTEL|PROCEDURES)_|^(DOTNET_)?(urls|environment|Workflows|Province|Data)$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex SettingName();
}
