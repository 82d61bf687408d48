using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Workflows.Tests;

public sealed class SpellingTests
{
    [Theory]
    [InlineData("\u00D0ặng \u00F0ức", "Đặng đức")]
    [InlineData("Nguye\u0302\u0303n", "Nguyễn")]
    [InlineData("Chi\0 bộ\u0007 1", "Chi bộ 1")]
    [InlineData("một\nhai", "một\nhai")]
    [InlineData("𝐐𝐃 12", "𝐐𝐃 12")]
    [InlineData("Cell 1", "Cell 1")]
    public void Lookalike_letters_are_normalised_and_control_characters_removed(string typed, string kept) =>
        Spelling.Normalize(typed).ShouldBe(kept);

    [Theory]
    [InlineData("\uF0B7\tMột\n\uF0D8 Hai \uF0E0 ba", "•\tMột\n➢ Hai → ba")]
    [InlineData("Vắng \uF0A3 5%, có mặt \uF0B3 2/3", "Vắng ≤ 5%, có mặt ≥ 2/3")]
    [InlineData("\uF0A3 Đồng ý \uF0A3 2. Không \uF0A3", "☐ Đồng ý ☐ 2. Không ☐")]
    [InlineData("\uF0C9", "\uF0C9")]
    public void A_symbol_pasted_from_Word_becomes_its_Unicode_equivalent(string pasted, string kept) =>
        Spelling.Normalize(pasted).ShouldBe(kept);

    [Fact]
    public void A_lone_surrogate_is_dropped() => Spelling.Normalize("x" + '\uD835' + " y").ShouldBe("x y");

    [Theory]
    [InlineData("Biên bản", 4, "Biên")]
    [InlineData("𝐐𝐃", 3, "𝐐")]
    [InlineData("ha\u0323", 2, "h")]
    [InlineData("ngắn", 10, "ngắn")]
    public void A_text_is_never_cut_in_the_middle_of_a_letter(string text, int length, string kept) =>
        Spelling.Truncate(text, length).ShouldBe(kept);

    [Theory]
    [InlineData("Biên bản họp chi bộ lần 2.pdf", 20, "Biên bản họp c…2.pdf")]
    [InlineData("𝐐𝐃𝐐𝐃𝐐𝐃.pdf", 12, "𝐐𝐃𝐐𝐃…pdf")]
    [InlineData("ngắn.pdf", 20, "ngắn.pdf")]
    public void A_long_name_is_shortened_in_the_middle(string name, int length, string kept) =>
        Spelling.Shorten(name, length).ShouldBe(kept);

    [Theory]
    [InlineData("Nhà\vvăn hóa", "Nhà\nvăn hóa")]
    [InlineData("chi ủy\fBáo cáo", "chi ủy\nBáo cáo")]
    public void A_break_pasted_from_Word_keeps_two_words_apart(string pasted, string kept) =>
        Spelling.Normalize(pasted).ShouldBe(kept);

    [Theory]
    [InlineData("Lê Thị Thúy", "LÊ THỊ THUÝ", true)]
    [InlineData("Hòa", "Hoà", true)]
    [InlineData("Khỏe", "Khoẻ", true)]
    [InlineData("Hòa", "Hóa", false)]
    [InlineData("Thúy", "Thùy", false)]
    public void Names_match_whichever_vowel_carries_the_tone_mark(string first, string second, bool isSame) =>
        SameWords.AreEqual(first, second).ShouldBe(isSame);

    [Fact]
    public void A_letter_after_a_combining_mark_begins_no_word() =>
        PersonNames.FixCapitalisation("KSOR MƠ\u0306U").ShouldBe("Ksor Mơ\u0306u");
}
