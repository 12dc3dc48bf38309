// The names of tables, for completion.

const TABLES_MAX = 2500;

/** The first names in alphabetical order, and whether they are all. @param {Api} api */
export async function tableNames(api) {
  /** @type {string[]} */
  const names = [];
  /** @type {string | undefined} */
  let ExclusiveStartTableName;
  do {
    /** @type {Responses['ListTables']} */
    const page = await api.call('ListTables', { ExclusiveStartTableName });
    names.push(...page.TableNames);
    ExclusiveStartTableName = page.LastEvaluatedTableName;
  } while (ExclusiveStartTableName && names.length < TABLES_MAX);
  return { names, isComplete: !ExclusiveStartTableName };
}
