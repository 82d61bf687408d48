using System.Text.Json;
using Procedures.Api.Storage.Access;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Rules;
using Procedures.Api.Storage.Upgrades;
using Procedures.Api.Tests.Database;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Register;

/// <summary>The database refuses a second holder of a number, even if both writers have read that it is free.</summary>
public abstract class HeldNumberTests(StoreUnderTest store)
{
    private IDatabase Database => store.Get<IDatabase>();
    private Instant Now => store.Get<CaseClock>().Now;

    [Fact]
    public async Task Of_two_writers_who_give_one_member_number_the_second_fails()
    {
        var first = await NumberingAsync(20, "900001-GL");
        var second = await NumberingAsync(21, " 900001-gl");

        await Database.WriteAsync(first);

        await Should.ThrowAsync<LostRaceException>(Database.WriteAsync(second));
    }

    [Fact]
    public async Task Of_two_writers_who_give_one_card_number_the_second_fails_until_the_first_has_another_card()
    {
        await IssueCardAsync(22, "52.000001");

        await Should.ThrowAsync<LostRaceException>(IssueCardAsync(23, "52.000001"));

        await IssueCardAsync(22, "52.000002");
        await IssueCardAsync(23, "52.000001");
    }

    [Fact]
    public async Task A_user_name_cannot_be_written_for_a_second_person()
    {
        await Database.WriteAsync([AccountStore.BuildSaveCall(new("an.mau", null, new(24), true, "An"))]);

        var ofOther = AccountStore.BuildSaveCall(new("an.mau", null, new(25), true, "An"));

        await Should.ThrowAsync<LostRaceException>(Database.WriteAsync([ofOther]));
    }

    [Fact]
    public async Task The_upgrade_keeps_duplicates_and_lists_them_until_they_are_corrected()
    {
        foreach (var person in (int[])[26, 27])
            await Database.WriteAsync([(await NumberingAsync(person, "900002-GL"))[0], Card(person, "52.000003")]);

        await Database.RunAsync(UpgradeAsync, alone: true);

        (await SharedAsync()).ShouldBe(["card 26", "card 27", " 26", " 27"], ignoreOrder: true);
        await IssueCardAsync(27, "52.000003");
        await Database.WriteAsync(await NumberingAsync(26, "900003-GL"));
        (await SharedAsync()).ShouldBe(["card 26", "card 27"], ignoreOrder: true);

        async Task<IEnumerable<string>> SharedAsync() =>
            (await store.Get<SharedNumberStore>().ListAsync(ReadScope.ForSystem)).Select(held =>
                $"{held.Kind} {held.Person}"
            );

        static async Task<bool> UpgradeAsync(ITransaction transaction)
        {
            await EarlierNumbers.FillHeldNumbersAsync(transaction);
            await transaction.CommitAsync([]);
            return true;
        }
    }

    private async Task<Call[]> NumberingAsync(int person, string number)
    {
        var history = await new FactLoader(Database.Reader(), Now).HistoryAsync(new(person));
        var row = history[^1] with { Record = history[^1].Record with { MemberNumber = number }, RecordedAt = Now };
        return [.. RegisterRows.BuildCalls(history, [row], store.Get<ReferenceDataCache>().Current.Directory, Now)];
    }

    private Task<int[]> IssueCardAsync(int person, string number)
    {
        var now = Now;
        return Database.WriteAsync([Card(person, number, now), .. HeldNumbers.BuildNewRecordCalls([new(person)], now)]);
    }

    private Call Card(int person, string number, Instant at = default)
    {
        var card = new RegisterRecord(
            0,
            RecordKinds.Card,
            Now.Day,
            null,
            JsonSerializer.SerializeToElement(new { number })
        );
        return EarlierRecordStore.BuildAddCall(card, new(person), null, "/", at, import: null);
    }
}

public sealed class SqliteHeldNumberTests(SqliteUnderTest store)
    : HeldNumberTests(store),
        IClassFixture<SqliteUnderTest>;

[Trait("needs", "postgres")]
[Trait("group", "slow")]
public sealed class PostgresHeldNumberTests(PostgresUnderTest store)
    : HeldNumberTests(store),
        IClassFixture<PostgresUnderTest>;
