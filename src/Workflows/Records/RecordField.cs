using System.Text.Json.Serialization;

namespace Procedures.Records;

/// <summary>A value in each record of an office's kind. An unknown type and a reserved id are refused.</summary>
/// <param name="Options">for a choice: the rule that lists its options</param>
/// <param name="Key">a record follows or replaces only one that has the same value here</param>
public sealed record RecordField(string Id, string Type, string Vi, string En, string? Options = null, bool Key = false)
{
    public const string Choice = "choice";
    public const string Number = "number";
    public const string Member = "member";
    public const string Organisation = "organisation";

    internal static readonly ImmutableArray<(string Id, Text Name)> Types =
    [
        ("text", new("Chữ", "Text")),
        (Number, new("Số", "Number")),
        ("date", new("Ngày", "Date")),
        (Choice, new("Chọn trong danh mục", "Single choice")),
        (Member, new("Đảng viên", "Member")),
        (Organisation, new("Tổ chức đảng", "Organisation")),
    ];

    /// <summary>Every row has these columns. The store indexes "year" as a whole number.</summary>
    internal static readonly ImmutableArray<string> Reserved = [.. KeptRecord.Columns, "state", "year"];

    public string Id { get; } =
        Reserved.Contains(Id) ? throw new FormatException($"a field cannot be called {Id}") : Id;

    public string Type { get; } =
        Types.Any(known => known.Id == Type) ? Type : throw new FormatException($"a field cannot be of type {Type}");

    [JsonIgnore]
    public Text Name => new(Vi, En);
}
