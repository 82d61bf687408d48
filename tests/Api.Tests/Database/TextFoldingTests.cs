using Procedures.Api.Storage.Database;

namespace Procedures.Api.Tests.Database;

public sealed class TextFoldingTests
{
    [Theory]
    [InlineData("Nguyễn Đức", "nguyen duc")]
    [InlineData("Nguye\u0302\u0303n  Đư\u0301c ", "nguyen duc")]
    [InlineData("ĐẢNG ỦY XÃ", "dang uy xa")]
    [InlineData("\u00D0ặng \u00F0ức", "dang duc")]
    [InlineData("KN 2026/0147", "kn 2026/0147")]
    [InlineData("\u200Btab\tand\nline", "tab and line")]
    [InlineData("H’Nhoan H'Nhoan HʼNhoan", "h nhoan h nhoan h nhoan")]
    [InlineData("Y-Krŭng Ê–Ƀrơi", "y krung e broi")]
    [InlineData("27–QĐ/ĐU 2025-2030", "27-qd/du 2025-2030")]
    [InlineData(null, "")]
    public void A_text_is_folded_as_people_type_it(string? text, string folded) =>
        TextFolding.Fold(text).ShouldBe(folded);

    [Fact]
    public void LIKE_wildcards_are_escaped() => SearchPatterns.Create("50%_\\").ShouldBe(["%50\\%\\_\\\\%"]);
}
