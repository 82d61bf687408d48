using System.Text.Json.Nodes;
using Procedures.Tests;

namespace Procedures.Api.Tests.Operation;

public sealed class RuntimeSettingsTests
{
    private const string Prefix = "System.GC.";

    /// <summary>The runtime ignores a setting that it does not know, without a warning.</summary>
    [Fact]
    public void The_garbage_collector_knows_each_of_its_settings()
    {
        var template = File.ReadAllText(Path.Combine(Repository.Root, "src/Api/Host/runtimeconfig.template.json"));
        var settings = JsonNode.Parse(template)!["configProperties"]!.AsObject().Select(setting => setting.Key);
        var known = GC.GetConfigurationVariables().Keys.Select(name => Prefix + name.Replace("GC", ""));

        var ofCollector = settings.Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)).ToArray();

        ofCollector.ShouldNotBeEmpty();
        ofCollector.Except(known).ShouldBeEmpty();
    }
}
