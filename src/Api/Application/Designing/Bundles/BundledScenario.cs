using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Storage.Designing;
using Procedures.Formats;
using Procedures.Simulation;

namespace Procedures.Api.Application.Designing.Bundles;

/// <summary>One scenario of a bundle.</summary>
/// <param name="Json">the content to save</param>
internal sealed record BundledScenario(BundleItemView View, string Name, string Json)
{
    private static readonly Text Kind = new("Kịch bản chạy thử", "Scenario");
    private static readonly Text Unreadable = new(
        "Không đọc được tên hoặc nội dung của kịch bản này.",
        "The name or the content of this scenario cannot be read."
    );
    private static readonly Text UsesRealCellWarning = new(
        "Kịch bản này dùng một chi bộ thật của nơi xuất tệp; ở đây có thể không chạy đúng.",
        "This scenario uses a real cell from the office that exported it, so it may fail here."
    );

    public static BundledScenario From(string name, JsonElement content, StoredScenario? existing, Language language)
    {
        var json = JsonSerializer.Serialize(content);
        var revision = existing is null
            ? ""
            : Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(existing.Json)));
        var view = new BundleItemView($"scenario/{name}", Kind.In(language), name, revision);
        var unknown = UnknownProperties.CheckScenario(content).FirstOrDefault()?.Sentence.In(language);
        if (!StoredScenario.IsValidName(name) || Read(json) is not { } scenario)
            return new(view with { Fault = unknown ?? Unreadable.In(language) }, name, json);
        view = view with
        {
            Name = string.IsNullOrWhiteSpace(scenario.Name) ? name : scenario.Name,
            Exists = existing is not null,
            Same = existing is not null && JsonElement.DeepEquals(JsonElement.Parse(existing.Json), content),
            Warning = scenario.Cases.Any(variant => variant.Given.Unit is not null)
                ? UsesRealCellWarning.In(language)
                : unknown,
        };
        return new(view, name, json);
    }

    private static Scenario? Read(string json)
    {
        try
        {
            return Scenario.Read(json);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
