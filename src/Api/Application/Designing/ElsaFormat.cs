using System.Text.Encodings.Web;
using System.Text.Unicode;

namespace Procedures.Api.Application.Designing;

/// <summary>Names and spelling of Elsa 3's JSON.</summary>
public static class ElsaFormat
{
    public const string Flowchart = "Elsa.Flowchart",
        NotFound = "Elsa.NotFoundActivity";
    public const string ToolVersion = "3.8.0.0";

    private static readonly JsonSerializerOptions Plain = new()
    {
        Encoder = JavaScriptEncoder.Create(UnicodeRanges.All),
    };

    public static string Compact(JsonNode json) => json.ToJsonString(Plain);
}
