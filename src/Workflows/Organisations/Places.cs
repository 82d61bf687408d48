namespace Procedures.Organisations;

/// <summary>The organisations in which a post is looked up, relative to the case: the values of <c>of</c> in a procedure.</summary>
public static class Places
{
    public const string Cell = "cell",
        Sectional = "sectional",
        Grassroots = "grassroots",
        Above = "above",
        Proposer = "proposer",
        Decider = "decider",
        Commune = "commune",
        Province = "province",
        Former = "former",
        Handler = "handler";

    /// <summary>The places with their names, lowest first.</summary>
    public static readonly ImmutableArray<(string Id, Text Name)> All =
    [
        (Cell, new("Chi bộ của hồ sơ", "The cell concerned")),
        (Sectional, new("Đảng ủy bộ phận", "Sectional committee")),
        (Grassroots, new("Đảng ủy (chi ủy) cơ sở", "Grassroots committee")),
        (Above, new("Cấp ủy cấp trên trực tiếp", "Parent committee")),
        (Proposer, new("Tập thể đề nghị theo bảng thẩm quyền", "Proposing body in the competence table")),
        (Decider, new("Tập thể quyết định theo bảng thẩm quyền", "Deciding body in the competence table")),
        (Commune, new("Đảng ủy xã, phường hoặc tương đương", "The commune, ward or equivalent committee")),
        (Province, new("Tỉnh ủy", "The province")),
        (Former, new("Chi bộ cũ, nơi chuyển đi trong kỳ", "The cell that the member left during the period")),
        (Handler, new("Tổ chức đã làm bước trước", "The organisation that handled the previous step")),
    ];

    public static bool IsKnown(string place) => All.Any(known => known.Id == place);

    /// <summary>
    /// Checks whether the value is a path to an organisation in the case's data, such as "request.toCell", and not a fixed place.
    /// </summary>
    public static bool IsPath(string of) => of.Contains('.', StringComparison.Ordinal);
}
