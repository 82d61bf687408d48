using System.Text.Json;
using Procedures.Definitions;
using Procedures.Steps;

namespace Procedures.Workflows.Tests.Steps;

public sealed class TypedNumberTests
{
    private static readonly Language[] Languages = [Language.Vietnamese, Language.English];

    [Fact]
    public void The_examples_are_read_as_in_the_browser()
    {
        var examples = JsonElement.Parse(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Examples", "numbers.json"))
        );

        foreach (var example in examples.EnumerateArray())
        {
            var typed = example.GetProperty("typed").GetString()!;
            ShouldRead(Language.Vietnamese, isWhole: false, example.GetProperty("vi"));
            ShouldRead(Language.English, isWhole: false, example.GetProperty("en"));
            foreach (var language in Languages)
                ShouldRead(language, isWhole: true, example.GetProperty("whole"));

            void ShouldRead(Language language, bool isWhole, JsonElement expected)
            {
                var isNumber = expected.ValueKind == JsonValueKind.Number;
                TypedNumber.Read(typed, language, isWhole).ShouldBe(isNumber ? expected.GetDecimal() : null, typed);
                $"{TypedNumber.ProblemOf(typed, language, isWhole)}".ShouldBe(
                    isNumber ? "" : expected.GetString(),
                    typed
                );
            }
        }
    }

    [Fact]
    public void An_amount_with_any_of_its_separators_changed_or_left_out_is_read_rightly_or_refused()
    {
        string[] separators = [".", ",", " ", ""];
        var dice = new Random(99);
        for (var count = 0; count < 20_000; count++)
        {
            var amount = dice.Next(1, 1000) * (decimal)Math.Pow(10, dice.Next(10)) + dice.Next(2) * dice.Next(1000);
            var groups = Language.English.Number(amount).Split(',');
            var typed = groups.Aggregate((text, group) => text + separators[dice.Next(separators.Length)] + group);
            var language = Languages[count % 2];

            (TypedNumber.Read(typed, language) ?? amount).ShouldBe(amount, typed);
            (TypedNumber.Read(typed, language, isWhole: true) ?? amount).ShouldBe(amount, typed);
            (Value.Of(typed).Number ?? amount).ShouldBe(amount, typed);
        }
    }

    [Fact]
    public void A_printed_number_is_read_back_by_a_form_in_both_languages()
    {
        var dice = new Random(99);
        for (var count = 0; count < 5_000; count++)
        {
            var digits = dice.NextInt64((long)Math.Pow(10, dice.Next(1, 15)));
            var number = digits * (dice.Next(4) == 0 ? -1m : 1m) / (decimal)Math.Pow(10, dice.Next(3));
            foreach (var language in Languages)
            {
                Sent(language.Number(number), language).ShouldBe(number);
                Sent(FormNumbers.ToInput(JsonSerializer.SerializeToElement(number), language), language)
                    .ShouldBe(number);
            }
        }
    }

    [Fact]
    public void Any_text_is_either_read_as_it_was_meant_or_refused_and_kept()
    {
        var dice = new Random(99);
        for (var count = 0; count < 20_000; count++)
        {
            var typed = dice.GetString("0123456789000.,., -đ", dice.Next(1, 12)).Trim();
            var language = Languages[count % 2];
            var meant = TypedNumber.Read(typed, language);

            Sent(typed, language).ShouldBe(meant, typed);
            if (meant is null)
                FormNumbers.ToInput(ToSend(typed, language), language).ShouldBe(typed);
        }
    }

    [Theory]
    [InlineData("1500.125", "1500.125")]
    [InlineData("\"1.950\"", "1950")]
    [InlineData("\"72.5\"", "72.5")]
    [InlineData("\"500,000\"", "null")]
    [InlineData("\"1500.125\"", "null")]
    public void The_api_takes_a_json_number_exactly_and_reads_a_text_as_vietnamese(string sent, string read) =>
        FormReader.NumberOf(JsonElement.Parse(sent)).ShouldBe(JsonSerializer.Deserialize<decimal?>(read));

    [Theory]
    [InlineData(0, "Không đồng")]
    [InlineData(15, "Mười lăm đồng")]
    [InlineData(21_000, "Hai mươi mốt nghìn đồng")]
    [InlineData(110_000, "Một trăm mười nghìn đồng")]
    [InlineData(1_500_000, "Một triệu năm trăm nghìn đồng")]
    [InlineData(2_105_000, "Hai triệu một trăm linh năm nghìn đồng")]
    [InlineData(2_050_001, "Hai triệu không trăm năm mươi nghìn không trăm linh một đồng")]
    [InlineData(3_000_000_000, "Ba tỷ đồng")]
    [InlineData(1_200_011_000_000, "Một nghìn hai trăm tỷ không trăm mười một triệu đồng")]
    public void An_amount_is_written_in_words(long amount, string words) => MoneyInWords.Format(amount).ShouldBe(words);

    private static JsonElement ToSend(string typed, Language language) =>
        JsonSerializer.SerializeToElement(FormNumbers.ToSend(typed, language, isWhole: false));

    private static decimal? Sent(string typed, Language language) => FormReader.NumberOf(ToSend(typed, language));
}
