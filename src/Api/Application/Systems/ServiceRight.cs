namespace Procedures.Api.Application.Systems;

/// <summary>Something that a service account may do within its unit.</summary>
public sealed record ServiceRight(string Id, Text Name)
{
    public static readonly ServiceRight Answer = new("answer", new("Trả lời khi được hỏi", "Answer when asked"));
    public static readonly ServiceRight ReadCases = new(
        "read-cases",
        new("Xem tình trạng hồ sơ", "Read the state of cases")
    );

    public static readonly IReadOnlyList<ServiceRight> All = [Answer, ReadCases];

    public static string Names(IEnumerable<string> ids, Language language) =>
        string.Join(", ", All.Where(right => ids.Contains(right.Id)).Select(right => right.Name.In(language)));
}
