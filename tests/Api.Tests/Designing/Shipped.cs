using System.Text.Json;
using Procedures.Tests;

namespace Procedures.Api.Tests.Designing;

/// <summary>The procedures as they come with the product: their versions grow.</summary>
internal static class Shipped
{
    public static int Version(string procedure) =>
        JsonElement
            .Parse(File.ReadAllText(Path.Combine(Repository.Root, "workflows", procedure, "workflow.json")))
            .GetProperty("version")
            .GetInt32();

    /// <summary>"admission-5".</summary>
    public static string Id(string procedure) => $"{procedure}-{Version(procedure)}";
}
