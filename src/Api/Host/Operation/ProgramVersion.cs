using System.Reflection;
using Procedures.Api.Storage.Schema;

namespace Procedures.Api.Host.Operation;

/// <summary>What <c>--version</c> prints.</summary>
internal static class ProgramVersion
{
    public static string Describe()
    {
        // Host.csproj gives the number. The SDK adds "+commit", except when it builds outside a git repository.
        var attribute = typeof(ProgramVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!;
        var parts = attribute.InformationalVersion.Split('+');
        var commit = parts.ElementAtOrDefault(1) ?? "unknown";
        return $"Procedures {parts[0]}, commit {commit}, data format {DataFormat.Current}";
    }
}
